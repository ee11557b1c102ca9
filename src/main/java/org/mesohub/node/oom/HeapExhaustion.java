package org.mesohub.node.oom;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.SoftReference;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.mesohub.concurrent.Threads;

/**
 * Detects that an allocation has found no heap, whoever catches the error.
 *
 * <p>The JVM clears all {@link SoftReference}s before it throws. It may also clear one for its age,
 * so that alone proves nothing. But it only gives up after a full collection has failed, and has
 * been repeated. A cleared reference and two full collections at once therefore mean that the JVM
 * has thrown, or was saved only by its last resort. Watching for that allocates nothing.
 *
 * <p>This misses one case: the Serial collector of Java 25 refuses a single huge array after one
 * full collection. The heap then still has room for other work.
 */
final class HeapExhaustion {
  /** The full collections of G1, Serial and Parallel. Concurrent collectors have no such step. */
  private static final Set<String> FULL_COLLECTORS =
      Set.of("G1 Old Generation", "MarkSweepCompact", "PS MarkSweep");

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final GarbageCollectorMXBean collector;
  private final AtomicLong requested = new AtomicLong();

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
                .orElseThrow(
                    () ->
                        new IllegalStateException("its collector is not G1, Serial or Parallel")));
    RequestedCollections.listen(
        name -> {
          if (FULL_COLLECTORS.contains(name)) {
            heap.requested.incrementAndGet();
          }
        });
    Threads.daemon("mesohub-heap-watch", () -> exhausted.accept(heap.await())).start();
  }

  private OutOfMemoryError await() {
    while (true) {
      // Counted first, so that the collections that clear the reference are never included.
      long collections = forcedCollections();
      if (canary.get() != null) {
        collectionsWhenAlive = collections;
        LockSupport.parkNanos(POLL_NANOS);
      } else {
        canary = new SoftReference<>(new Object());
        LockSupport.parkNanos(POLL_NANOS); // requested collections are reported with a delay
        if (forcedCollections() - collectionsWhenAlive >= 2) {
          return error;
        }
      }
    }
  }

  private long forcedCollections() {
    return collector.getCollectionCount() - requested.get();
  }
}
