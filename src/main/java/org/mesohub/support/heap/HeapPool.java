package org.mesohub.support.heap;

import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps the sum of the pooled uses and the caches within {@link HeapPlan#POOL}. It reads the
 * accounts of uses that have their own; the others take a {@link Reservation}. Uses that ask at the
 * same moment may both be admitted, which the reserve absorbs. Thread-safe.
 */
public final class HeapPool {
  /** Nodes in one process share its heap. */
  public static final HeapPool PROCESS = new HeapPool(HeapPlan.HEAP_BYTES);

  /** Requests up to this size are served even if the pool is full. */
  public static final int SMALL_BYTES = 1 << 20;

  /** Caches are resized in so many steps, so that small requests do not resize them. */
  private static final int CACHE_STEPS = 32;

  private record Account(Object owner, boolean ofStations, LongSupplier bytes) {}

  private final long heapBytes;
  private final long cacheBytesMax;
  private final List<Account> accounts = new CopyOnWriteArrayList<>();
  private final AtomicLong reservedBytes = new AtomicLong();

  /** Guarded by this. */
  private final Map<LongConsumer, HeapPlan> caches = new WeakHashMap<>();

  private volatile long cacheSteps = CACHE_STEPS;

  HeapPool(long heapBytes) {
    this.heapBytes = heapBytes;
    this.cacheBytesMax =
        Stream.of(HeapPlan.values())
            .filter(use -> use.kind == HeapPlan.Kind.CACHE)
            .mapToLong(use -> use.of(heapBytes))
            .sum();
  }

  /**
   * Adds the account of work in progress.
   *
   * @param bytes is called under the locks of other uses, so it must not wait for those
   */
  public void charge(Object owner, LongSupplier bytes) {
    accounts.add(new Account(owner, false, bytes));
  }

  /** As {@link #charge}, for {@link HeapPlan#STATIONS}, which outlasts requests. */
  public void chargeStations(Object owner, LongSupplier bytes) {
    accounts.add(new Account(owner, true, bytes));
  }

  /** Removes the accounts of an owner. */
  public void remove(Object owner) {
    accounts.removeIf(account -> account.owner == owner);
  }

  /** Runs background work, and charges an estimate up to the ceiling of its use meanwhile. */
  public <T> T run(HeapPlan use, long estimatedBytes, Supplier<T> work) {
    try (Reservation held = reservation()) {
      held.growTo(Math.min(estimatedBytes, use.of(heapBytes)));
      return work.get();
    }
  }

  /** An empty reservation, which the caller must close. */
  public Reservation reservation() {
    return new Reservation();
  }

  /** The charge of one piece of work. It no longer grows once it is closed. Thread-safe. */
  public final class Reservation implements AutoCloseable {
    private long bytes;
    private boolean closed;

    private Reservation() {}

    /** Raises the charge to a total; false if that is not small and overdraws the pool. */
    public synchronized boolean growTo(long total) {
      if (closed || total <= bytes) {
        return true;
      }
      reservedBytes.addAndGet(total - bytes);
      bytes = total;
      return total <= SMALL_BYTES || makeRoom(0);
    }

    @Override
    public synchronized void close() {
      reservedBytes.addAndGet(-bytes);
      bytes = 0;
      closed = true;
    }
  }

  /**
   * Passes a cache its limit in bytes, now and whenever that changes.
   *
   * @return {@code resize}, which the cache must keep: the pool refers to it weakly
   */
  public synchronized LongConsumer lend(HeapPlan cache, LongConsumer resize) {
    caches.put(resize, cache);
    resize.accept(limit(cache));
    return resize;
  }

  /** Shrinks the caches for so many more bytes; false if other uses hold them. */
  public boolean makeRoom(long bytes) {
    long free = freeBytes();
    long left = Math.max(0, bytes <= free ? free - bytes : free);
    long steps =
        Math.min(
            CACHE_STEPS,
            (left + HeapPlan.CACHE_MINIMUM.of(heapBytes)) * CACHE_STEPS / cacheBytesMax);
    if (steps != cacheSteps) {
      resizeCaches(steps);
    }
    return bytes <= free;
  }

  private synchronized void resizeCaches(long steps) {
    cacheSteps = steps;
    caches.forEach((resize, cache) -> resize.accept(limit(cache)));
  }

  private long limit(HeapPlan cache) {
    return cache.of(heapBytes) * cacheSteps / CACHE_STEPS;
  }

  /** What only caches use; negative if the pool is overdrawn. */
  public long freeBytes() {
    return HeapPlan.POOL.of(heapBytes) - reservedBytes.get() - charged(true) - charged(false);
  }

  /** The most that a request can get when no other runs, so that a retry of more is futile. */
  public long requestBytesMax() {
    long stations = Math.min(charged(true), HeapPlan.STATIONS.of(heapBytes));
    return Math.min(HeapPlan.ONE_REQUEST.of(heapBytes), HeapPlan.POOL.of(heapBytes) - stations);
  }

  /** The error message for more than {@link #requestBytesMax}; see {@link HeapPlan#exceededBy}. */
  public String exceededBy(String subject, String remedy) {
    return "%s would exceed the limit of %d MiB that the node's heap has for one request; %s, or raise -Xmx"
        .formatted(subject, requestBytesMax() >> 20, remedy);
  }

  private long charged(boolean ofStations) {
    long bytes = 0;
    for (Account account : accounts) {
      bytes += account.ofStations == ofStations ? account.bytes.getAsLong() : 0;
    }
    return bytes;
  }
}
