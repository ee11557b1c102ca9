package org.mesohub.storage.placement;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Keeps the reading or copying of chunks to a rate: whoever did some waits until that much was due.
 * Used by one thread.
 */
public final class Throttle {
  private final long bytesPerSecond;
  private final LongSupplier clockNanos;
  private final LongConsumer sleepNanos;
  private long dueNanos;

  /**
   * @param bytesPerSecond at least 1
   * @param clockNanos a clock that nobody sets
   * @param sleepNanos waits so long
   */
  public Throttle(long bytesPerSecond, LongSupplier clockNanos, LongConsumer sleepNanos) {
    if (bytesPerSecond < 1) {
      throw new IllegalArgumentException("a rate must be positive, got " + bytesPerSecond);
    }
    this.bytesPerSecond = bytesPerSecond;
    this.clockNanos = clockNanos;
    this.sleepNanos = sleepNanos;
    this.dueNanos = clockNanos.getAsLong();
  }

  /**
   * Waits for what has been done to be due. The time that it took counts; what is left of a longer
   * pause before it is not saved up.
   */
  public void done(long bytes) {
    long now = clockNanos.getAsLong();
    long wait = Math.max(0, dueNanos + nanos(bytes, bytesPerSecond) - now);
    dueNanos = now + wait;
    if (wait > 0) {
      sleepNanos.accept(wait);
    }
  }

  /** How long some bytes take. */
  static long nanos(long bytes, long bytesPerSecond) {
    return (long) (bytes * (1e9 / bytesPerSecond));
  }
}
