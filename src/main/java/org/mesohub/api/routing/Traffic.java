package org.mesohub.api.routing;

import java.util.Arrays;

/**
 * Tells whether a connection carries more than the heartbeats of a quiet link, so that it is probed
 * often only then. Times are those of {@link System#nanoTime}. Not thread-safe.
 */
public final class Traffic {
  /** More than one heartbeat needs, and half of those that a stream in use sends in the window. */
  private static final int MESSAGES = 10;

  private static final long WINDOW_NANOS = 10_000_000_000L;

  /** A ring of the times of the last messages; {@link #oldest} is the next to be replaced. */
  private final long[] times = new long[MESSAGES];

  private int oldest;

  /** A new connection counts as busy. */
  public Traffic(long nowNanos) {
    Arrays.fill(times, nowNanos);
  }

  public void onMessage(long nowNanos) {
    times[oldest] = nowNanos;
    oldest = (oldest + 1) % MESSAGES;
  }

  /** Stays true for a while after the last message, so that a dead path is still probed. */
  public boolean isBusy(long nowNanos) {
    long newest = times[(oldest + MESSAGES - 1) % MESSAGES];
    return newest - times[oldest] < WINDOW_NANOS && nowNanos - newest < WINDOW_NANOS;
  }
}
