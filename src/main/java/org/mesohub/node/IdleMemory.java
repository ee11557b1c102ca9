package org.mesohub.node;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.stream.Stream;
import org.mesohub.support.concurrent.Threads;
import org.mesohub.support.heap.HeapPlan;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Returns unused memory to the operating system when the process is idle.
 *
 * <p>G1 shrinks its heap after a concurrent cycle, and an idle process runs none. Its periodic
 * collection (JEP 346) would run them forever, even with nothing to gain, so it is enabled briefly,
 * once after each growth. {@link System#gc} would stop all threads, with a large heap for longer
 * than the election timeout.
 */
public final class IdleMemory {
  private static final Logger LOG = LoggerFactory.getLogger(IdleMemory.class);

  private static final Duration QUIET = Duration.ofSeconds(30);

  /** A process that allocates less in one quiet period only handles heartbeats, and is idle. */
  private static final long IDLE_BYTES_MAX = 32L << 20;

  /** The collections of a small heap in one quiet period that count as a light load. */
  private static final int LIGHT_COLLECTIONS_MAX = 6;

  /**
   * A periodic collection may only continue a cycle, and what one frees is returned by the next.
   */
  private static final int SHRINK_ATTEMPTS = 4;

  /** A heap that grew by less is not worth a cycle. */
  private static final long GROWTH_BYTES_MIN = 16L << 20;

  private static final String PERIOD = "G1PeriodicGCInterval";
  private static final String FREE_PERCENT = "MaxHeapFreeRatio";

  /** G1 checks once a second whether a periodic collection is due. */
  private static final long BEGIN_MS = 2_000;

  /** Time for the cycle, and for G1 to uncommit the free regions after it. */
  private static final long CYCLE_MS = 3_000;

  private final HotSpotDiagnosticMXBean jvm =
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);

  private IdleMemory() {}

  /**
   * Starts a daemon thread that watches this process. Leaves the heap alone with a collector other
   * than G1, or if the command line sets {@code G1PeriodicGCInterval} or {@code MaxHeapFreeRatio}.
   */
  public static void watch() {
    watch(QUIET);
  }

  static void watch(Duration quiet) {
    Threads.daemon("mesohub-idle-memory", () -> run(quiet)).start();
  }

  private static void run(Duration quiet) {
    try {
      var memory = new IdleMemory();
      if (HeapPlan.IS_SMALL) {
        memory.releaseUnderLightLoad(quiet);
      } else if (memory.isUntunedG1()) {
        memory.releaseWhenIdle(quiet);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | LinkageError e) {
      LOG.info("this JVM does not release memory when idle: {}", e.toString());
    }
  }

  private boolean isUntunedG1() {
    return Boolean.parseBoolean(jvm.getVMOption("UseG1GC").getValue())
        && Stream.of(PERIOD, FREE_PERCENT)
            .allMatch(name -> jvm.getVMOption(name).getOrigin() == VMOption.Origin.DEFAULT);
  }

  private void releaseWhenIdle(Duration quiet) throws InterruptedException {
    long baseline = 0;
    while (true) {
      long collections = collections();
      long used = heap().getUsed();
      Thread.sleep(quiet.toMillis());
      MemoryUsage heap = heap();
      boolean idle = collections() == collections && heap.getUsed() - used < IDLE_BYTES_MAX;
      if (idle && heap.getCommitted() - baseline > GROWTH_BYTES_MIN) {
        shrinkHeap();
        Footprint.trimNativeHeap();
        baseline = heap().getCommitted();
        LOG.debug("idle heap_before={} heap={}", heap.getCommitted(), baseline);
      }
    }
  }

  /** A small heap is collected even under a light feed, and one cycle does not free all of it. */
  private void releaseUnderLightLoad(Duration quiet) throws InterruptedException {
    boolean shrinks = isUntunedG1();
    String loose = jvm.getVMOption(FREE_PERCENT).getValue();
    long baseline = 0;
    int attempts = 0;
    while (true) {
      long collections = collections();
      Thread.sleep(quiet.toMillis());
      long committed = heap().getCommitted();
      boolean isLight = collections() - collections <= LIGHT_COLLECTIONS_MAX;
      if (shrinks) {
        // G1's own cycles would otherwise only ever enlarge the heap.
        jvm.setVMOption(FREE_PERCENT, isLight ? tightPercent() : loose);
      }
      if (shrinks && isLight && committed - baseline > GROWTH_BYTES_MIN) {
        shrinkHeap();
        baseline = ++attempts % SHRINK_ATTEMPTS == 0 ? heap().getCommitted() : 0;
      }
      Footprint.trimNativeHeap();
    }
  }

  /** Shrinks the heap to twice its live data, or a small one as far as G1 allows. */
  private void shrinkHeap() throws InterruptedException {
    String previous = jvm.getVMOption(FREE_PERCENT).getValue();
    try {
      jvm.setVMOption(FREE_PERCENT, tightPercent());
      jvm.setVMOption(PERIOD, "1000");
      Thread.sleep(BEGIN_MS);
      jvm.setVMOption(PERIOD, "0");
      Thread.sleep(CYCLE_MS);
    } finally {
      jvm.setVMOption(PERIOD, "0");
      jvm.setVMOption(FREE_PERCENT, previous);
    }
  }

  private String tightPercent() {
    return HeapPlan.IS_SMALL ? jvm.getVMOption("MinHeapFreeRatio").getValue() : "50";
  }

  private static MemoryUsage heap() {
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
  }

  private static long collections() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .mapToLong(GarbageCollectorMXBean::getCollectionCount)
        .sum();
  }
}
