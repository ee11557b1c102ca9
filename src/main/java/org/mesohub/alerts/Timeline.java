package org.mesohub.alerts;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.function.LongSupplier;

/** The clock, the elapsed time and the cluster's last outage, in microseconds. Not thread-safe. */
final class Timeline {
  /** A shorter time without a leader is an election or a quick restart. */
  private static final long OUTAGE_MIN = SECONDS.toMicros(30);

  private final LongSupplier clockMicros;
  private final LongSupplier steadyNanos;
  private long now;
  private long nanos;
  private long elapsed;
  private long ledAt;
  private boolean led;
  private long outageLength;
  private long outageEnd;

  /**
   * @param lastEntryMicros when the cluster last changed before this node started; 0 for never
   */
  Timeline(LongSupplier clockMicros, LongSupplier steadyNanos, long lastEntryMicros) {
    this.clockMicros = clockMicros;
    this.steadyNanos = steadyNanos;
    this.now = clockMicros.getAsLong();
    this.nanos = steadyNanos.getAsLong();
    this.ledAt = lastEntryMicros == 0 ? 0 : Math.min(0, lastEntryMicros - now);
  }

  /** Reads the clocks. The elapsed time follows whichever has advanced more. */
  void advance(boolean hasLeader) {
    long nextNow = clockMicros.getAsLong();
    long nextNanos = steadyNanos.getAsLong();
    elapsed += Math.max(nextNow - now, (nextNanos - nanos) / 1_000);
    now = nextNow;
    nanos = nextNanos;
    if (hasLeader) {
      if (!led && elapsed - ledAt > OUTAGE_MIN) {
        outageLength = elapsed - ledAt;
        outageEnd = elapsed;
      }
      ledAt = elapsed;
    }
    led = hasLeader;
  }

  long now() {
    return now;
  }

  long elapsed() {
    return elapsed;
  }

  Judge.Outage outage() {
    return new Judge.Outage(outageLength, elapsed - outageEnd);
  }
}
