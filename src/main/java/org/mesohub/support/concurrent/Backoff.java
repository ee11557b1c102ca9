package org.mesohub.support.concurrent;

import java.util.concurrent.ThreadLocalRandom;

/** Exponential backoff, in the unit of its bounds. Not thread-safe. */
public final class Backoff {
  private final long first;
  private final long max;
  private long delay;

  public Backoff(long first, long max) {
    this.first = first;
    this.max = max;
    this.delay = first;
  }

  /** Returns the delay before the next attempt, and doubles the one after it up to the maximum. */
  public long next() {
    long current = delay;
    delay = Math.min(2 * delay, max);
    return current;
  }

  /** A random delay between half and all of {@link #next}, so that clients do not retry in step. */
  public long nextWithJitter() {
    long half = next() / 2;
    return half + ThreadLocalRandom.current().nextLong(half + 1);
  }

  public void reset() {
    delay = first;
  }
}
