package org.mesohub.routing;

/**
 * Lets so many through in a second, and after a pause up to a second's worth at once. Thread-safe;
 * time is given by the caller, in nanoseconds.
 */
public final class TokenBucket {
  private static final long SECOND_NANOS = 1_000_000_000L;

  private final long nanosEach;
  private final long capacityNanos;

  /** When the bucket is full; never more than its capacity from now. */
  private long fullNanos;

  private boolean used;

  /**
   * @param perSecond at least 1
   */
  public TokenBucket(int perSecond) {
    this.nanosEach = SECOND_NANOS / perSecond;
    this.capacityNanos = SECOND_NANOS;
  }

  /** A bucket with a rate per minute and a capacity of its own, both at least 1. */
  public TokenBucket(int perMinute, int burst) {
    this.nanosEach = 60 * SECOND_NANOS / perMinute;
    this.capacityNanos = burst * nanosEach;
  }

  /** Takes a token: 0; or tells after how many nanoseconds there will be one. */
  public synchronized long tryTake(long nowNanos) {
    if (!used || fullNanos - nowNanos < 0) {
      fullNanos = nowNanos;
      used = true;
    }
    long wait = fullNanos + nanosEach - nowNanos - capacityNanos;
    if (wait > 0) {
      return wait;
    }
    fullNanos += nanosEach;
    return 0;
  }
}
