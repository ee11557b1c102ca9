package org.mesohub.query.alerts;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/** The clock, the elapsed time and the cluster's last outage, in microseconds. Not thread-safe. */
final class Timeline {
  /** A shorter time without a leader is an election or a quick restart. */
  private static final long OUTAGE_MIN = SECONDS.toMicros(30);

  private final LongSupplier clockMicros;
  private final LongSupplier steadyNanos;
  private final LongUnaryOperator lastCommitBefore;
  private final long startedAt;
  private long now;
  private long nanos;
  private long elapsed;
  private long ledAt = -1;
  private boolean led;

  /** Negative for the outage that ended with this start, until its length is looked up. */
  private long outageLength = -1;

  private long outageEnd;

  /**
   * @param lastCommitBefore the time of the last commit before a time; 0 if there is none
   */
  Timeline(LongSupplier clockMicros, LongSupplier steadyNanos, LongUnaryOperator lastCommitBefore) {
    this.clockMicros = clockMicros;
    this.steadyNanos = steadyNanos;
    this.now = clockMicros.getAsLong();
    this.nanos = steadyNanos.getAsLong();
    this.lastCommitBefore = lastCommitBefore;
    this.startedAt = now;
  }

  /** Reads the clocks. The elapsed time follows whichever has advanced more. */
  void advance(boolean hasLeader) {
    long nextNow = clockMicros.getAsLong();
    long nextNanos = steadyNanos.getAsLong();
    elapsed += Math.max(nextNow - now, (nextNanos - nanos) / 1_000);
    now = nextNow;
    nanos = nextNanos;
    if (hasLeader) {
      if (ledAt < 0) {
        outageEnd = elapsed;
      } else if (!led && elapsed - ledAt > OUTAGE_MIN) {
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

  /** Call it only once this node has applied the whole log. */
  Judge.Outage outage() {
    if (outageLength < 0) {
      long last = lastCommitBefore.applyAsLong(startedAt);
      long length = last == 0 ? 0 : startedAt - last + outageEnd;
      outageLength = length > OUTAGE_MIN ? length : 0;
    }
    return new Judge.Outage(outageLength, elapsed - outageEnd);
  }
}
