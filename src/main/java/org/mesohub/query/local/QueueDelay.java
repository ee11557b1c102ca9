package org.mesohub.query.local;

/**
 * How long queries have lately waited for a worker and then for their event loop, which shows
 * whether they lack CPU. A slow client holds neither and does not count. Thread-safe.
 */
final class QueueDelay {
  /** Shorter waits are ordinary scheduling. */
  private static final long NOISE_NANOS = 10_000_000;

  private static final long EXPIRY_NANOS = 2_000_000_000;
  private static final int SMOOTHING = 16;

  private long average;
  private long sampledNanos;

  synchronized void record(long queuedNanos, long nowNanos) {
    average = nowNanos - sampledNanos > EXPIRY_NANOS ? 0 : average;
    average += (nowNanos - queuedNanos - average) / SMOOTHING;
    sampledNanos = nowNanos;
  }

  /** A moving average; 0 if it is negligible or out of date. */
  synchronized long nanos(long nowNanos) {
    return average < NOISE_NANOS || nowNanos - sampledNanos > EXPIRY_NANOS ? 0 : average;
  }
}
