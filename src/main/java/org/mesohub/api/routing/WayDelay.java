package org.mesohub.api.routing;

/**
 * Estimates the one-way delay of a stream's messages without synchronized clocks: the fastest
 * message gives the clock offset, and the delay of others is relative to it. Not thread-safe; times
 * are nanoseconds on each end's monotonic clock.
 */
public final class WayDelay {
  /** The two clocks drift apart by at most the elapsed time divided by this. */
  private static final long DRIFT_DIVISOR = 2_000;

  private final long requestNanos;
  private boolean hasOffset;
  private long offsetNanos;
  private long offsetMeasuredNanos;

  /**
   * @param requestNanos when the call began, which precedes the sending of every message
   */
  public WayDelay(long requestNanos) {
    this.requestNanos = requestNanos;
  }

  /**
   * Records a message and returns its delay relative to the fastest one. For the first message,
   * returns an upper bound of its delay.
   *
   * @param sentNanos the send time on the sender's clock
   */
  public long arrived(long sentNanos, long nowNanos) {
    long offset = nowNanos - sentNanos;
    boolean first = !hasOffset;
    long driftNanos = (nowNanos - offsetMeasuredNanos) / DRIFT_DIVISOR;
    if (first || offset - offsetNanos < driftNanos) {
      hasOffset = true;
      offsetNanos = offset;
      offsetMeasuredNanos = nowNanos;
    }
    return first ? nowNanos - requestNanos : Math.max(0, offset - offsetNanos);
  }
}
