package org.mesohub.http.metadata;

import io.vertx.core.Future;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A value memoized by data version and recomputed on demand after a change. When throttled,
 * recomputing takes at most 5 % of the time after an initial burst, so an expensive value may be
 * served stale under constant change. A failure is not cached. Thread-safe.
 */
public final class VersionedMemo<T> {
  private static final long FACTOR = 20;

  /** Time that may be spent at once after a pause. */
  static final long BURST_NANOS = 5_000_000_000L;

  private final LongSupplier nanoTime;
  private final boolean throttled;
  private @Nullable Future<T> value;

  /** The epoch that the value is known to include. */
  private long valueEpoch;

  /** The highest epoch that was requested. */
  private long newestEpoch;

  /** Throttled callers get the stale value until this time. */
  private long throttledUntilNanos;

  VersionedMemo() {
    this(System::nanoTime);
  }

  VersionedMemo(LongSupplier nanoTime) {
    this(nanoTime, true);
  }

  VersionedMemo(LongSupplier nanoTime, boolean throttled) {
    this.throttled = throttled;
    this.nanoTime = nanoTime;
    this.throttledUntilNanos = nanoTime.getAsLong() - FACTOR * BURST_NANOS;
  }

  /** Returns a memo that is recomputed for every new epoch, whatever the cost. */
  public static <T> VersionedMemo<T> unthrottled() {
    return new VersionedMemo<>(System::nanoTime, false);
  }

  /**
   * Returns a value that includes an epoch, or a stale one while recomputation is throttled.
   *
   * @param compute computes the value from the data at the time of its call
   */
  public Future<T> get(long epoch, Supplier<Future<T>> compute) {
    return get(epoch, compute, throttled);
  }

  /** Returns a value that includes an epoch, ignoring the throttle. */
  Future<T> current(long epoch, Supplier<Future<T>> compute) {
    return get(epoch, compute, false);
  }

  private synchronized Future<T> get(long epoch, Supplier<Future<T>> compute, boolean mayLag) {
    newestEpoch = Math.max(newestEpoch, epoch);
    Future<T> last = value;
    if (last != null && !last.failed()) {
      if (valueEpoch >= epoch
          || (mayLag && last.isComplete() && throttledUntilNanos - nanoTime.getAsLong() > 0)) {
        return last;
      }
      if (!last.isComplete()) {
        return last.transform(done -> get(epoch, compute, mayLag));
      }
    }
    long begunNanos = nanoTime.getAsLong();
    valueEpoch = newestEpoch;
    Future<T> computing = compute.get();
    value = computing;
    computing.onComplete(done -> spend(begunNanos));
    return computing;
  }

  private synchronized void spend(long begunNanos) {
    long now = nanoTime.getAsLong();
    long earliest = now - FACTOR * BURST_NANOS;
    long from = throttledUntilNanos - earliest > 0 ? throttledUntilNanos : earliest;
    throttledUntilNanos = from + FACTOR * (now - begunNanos);
  }
}
