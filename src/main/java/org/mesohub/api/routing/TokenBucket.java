package org.mesohub.api.routing;

/** A token-bucket rate limiter. Thread-safe; the caller supplies the time, in nanoseconds. */
public final class TokenBucket {
  private static final long SECOND_NANOS = 1_000_000_000L;

  private final long nanosPerToken;
  private final long capacityNanos;

  /** When the bucket will be full again; at most {@code capacityNanos} in the future. */
  private long fullNanos;

  private boolean used;

  /**
   * @param perSecond tokens per second, which is also the burst size; at least 1
   */
  public TokenBucket(int perSecond) {
    this.nanosPerToken = SECOND_NANOS / perSecond;
    this.capacityNanos = SECOND_NANOS;
  }

  /** A bucket with a rate per minute and a capacity of its own, both at least 1. */
  public TokenBucket(int perMinute, int burst) {
    this.nanosPerToken = 60 * SECOND_NANOS / perMinute;
    this.capacityNanos = burst * nanosPerToken;
  }

  /** Takes a token and returns 0, or returns the nanoseconds until one is available. */
  public synchronized long tryTake(long nowNanos) {
    if (!used || fullNanos - nowNanos < 0) {
      fullNanos = nowNanos;
      used = true;
    }
    long wait = fullNanos + nanosPerToken - nowNanos - capacityNanos;
    if (wait > 0) {
      return wait;
    }
    fullNanos += nanosPerToken;
    return 0;
  }
}
