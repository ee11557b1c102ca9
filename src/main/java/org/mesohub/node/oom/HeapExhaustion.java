package org.mesohub.node.oom;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.SoftReference;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.mesohub.support.concurrent.Threads;

/**
 * Detects that an allocation has found no heap, whoever catches the error.
 *
 * <p>The JVM clears all {@link SoftReference}s before it throws. It may also clear one for its age,
 * so that alone proves nothing. But it only gives up after a full collection has failed, and has
 * been repeated. A cleared reference and two full collections at once, which nobody has requested,
 * therefore mean that the JVM has thrown, or was saved only by its last resort. If this class
 * itself finds no heap, its thread ends with the error, which has the same effect.
 *
 * <p>This misses one case: the Serial collector refuses a single huge array after one full
 * collection. The heap then still has room for other work.
 */
final class HeapExhaustion {
  /** The full collections of G1, Serial and Parallel. Concurrent collectors have no such step. */
  private static final Set<String> FULL_COLLECTORS =
      Set.of("G1 Old Generation", "MarkSweepCompact", "PS MarkSweep");

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** A collection that is not reported within this time has left no heap for its report. */
  private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The polls that a report gets even if pauses use up that time. */
  private static final int REPORT_POLLS_MIN = 10;

  private final GarbageCollectorMXBean collector;

  // Numbers of full collections.
  private long lastRequested;
  private volatile long lastReported;

  /** The first of the last two in a row that nobody has requested. */
  private volatile long lastRepeated;

  /** Created beforehand: there may be no memory for it later. */
  private final OutOfMemoryError error =
      new OutOfMemoryError("an allocation did not fit into the heap or the metaspace");

  private SoftReference<Object> canary = new SoftReference<>(new Object());
  private long collectionsWhenAlive;

  private HeapExhaustion(GarbageCollectorMXBean collector) {
    this.collector = collector;
    this.collectionsWhenAlive = collector.getCollectionCount();
    error.setStackTrace(new StackTraceElement[0]);
  }

  /**
   * Watches for the life of the process.
   *
   * @throws IllegalStateException if the collector is not one of those named above
   */
  static void watch(Consumer<OutOfMemoryError> exhausted) {
    var heap =
        new HeapExhaustion(
            ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> FULL_COLLECTORS.contains(collector.getName()))
                .findAny()
                .orElseThrow(() ->
                    new IllegalStateException("its collector is not G1, Serial or Parallel")));
    GcReport.listen(heap.collector, heap::note);
    Threads.daemon("mesohub-heap-watch", () -> exhausted.accept(heap.await())).start();
  }

  private void note(GcReport report) {
    if (report.isRequested()) {
      lastRequested = report.number();
    } else if (report.number() - 1 != lastRequested) {
      lastRepeated = report.number() - 1;
    }
    lastReported = report.number();
  }

  private OutOfMemoryError await() {
    while (true) {
      // Counted first, so that the collections that clear the reference are never included.
      long collections = collector.getCollectionCount();
      if (canary.get() == null) {
        canary = new SoftReference<>(new Object());
        collections = collector.getCollectionCount();
        if (collections - collectionsWhenAlive >= 2
            && (!awaitReport(collections) || lastRepeated > collectionsWhenAlive)) {
          return error;
        }
      }
      collectionsWhenAlive = collections;
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  private boolean awaitReport(long number) {
    long start = System.nanoTime();
    for (int poll = 0;
        lastReported < number
            && (poll < REPORT_POLLS_MIN || System.nanoTime() - start < REPORT_NANOS);
        poll++) {
      LockSupport.parkNanos(POLL_NANOS);
    }
    return lastReported >= number;
  }
}
