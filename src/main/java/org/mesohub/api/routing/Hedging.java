package org.mesohub.api.routing;

import java.util.Arrays;

/**
 * The policy for hedged requests (Dean and Barroso, The Tail at Scale, 2013): a call is hedged
 * after the 95th percentile of recent times to first response, and at most one call in twenty is
 * hedged. Thread-safe.
 */
public final class Hedging {
  /** Size of the sliding window of latency samples. */
  static final int CALLS = 128;

  static final int CALLS_MIN = 20;

  /** Number of responses that earn the credit for one hedge. */
  static final int CALLS_PER_HEDGE = 20;

  /** Maximum number of hedges for which credit accumulates. */
  private static final int BURST_MAX = 3;

  private final long[] latencyNanos = new long[CALLS];
  private long responses;
  private int credit;

  /** Records a call's time to first response. */
  public synchronized void answered(long afterNanos) {
    latencyNanos[(int) (responses++ % CALLS)] = afterNanos;
    credit = Math.min(credit + 1, BURST_MAX * CALLS_PER_HEDGE);
  }

  /** The delay before a hedge; Long.MAX_VALUE while there are too few samples. */
  public synchronized long delayNanos() {
    int samples = (int) Math.min(responses, CALLS);
    if (samples < CALLS_MIN) {
      return Long.MAX_VALUE;
    }
    long[] sorted = Arrays.copyOf(latencyNanos, samples);
    Arrays.sort(sorted);
    return sorted[(samples * 95 + 99) / 100 - 1];
  }

  /** Consumes the credit for one hedge; false if there is not enough. */
  public synchronized boolean tryHedge() {
    if (credit < CALLS_PER_HEDGE) {
      return false;
    }
    credit -= CALLS_PER_HEDGE;
    return true;
  }
}
