package org.mesohub.node;

import java.time.Duration;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * A wall clock that follows a large jump forward only a day later, which gives an operator time to
 * notice. Until then it runs on from its reading before the jump. Thread-safe.
 */
final class GuardedClock implements LongSupplier {
  private static final long GRACE_MICROS = Duration.ofDays(1).toNanos() / 1_000;

  private final LongSupplier clockMicros;
  private final LongSupplier steadyNanos;
  private final long jumpMicros;
  private final LongConsumer onJump;

  /** The accepted wall time minus the monotonic time. */
  private long offsetMicros;

  private boolean jumped;
  private long jumpedAtMicros;

  /**
   * @param clockMicros wall clock, microseconds since 1970
   * @param steadyNanos monotonic clock
   * @param jumpMicros the largest step that is followed at once
   * @param onJump is given the size of each larger one
   */
  GuardedClock(
      LongSupplier clockMicros, LongSupplier steadyNanos, long jumpMicros, LongConsumer onJump) {
    this.clockMicros = clockMicros;
    this.steadyNanos = steadyNanos;
    this.jumpMicros = jumpMicros;
    this.onJump = onJump;
    this.offsetMicros = clockMicros.getAsLong() - steadyMicros();
  }

  /** Measures the next jump from this time. */
  synchronized void restartAt(long micros) {
    offsetMicros = micros - steadyMicros();
    jumped = false;
  }

  private long steadyMicros() {
    return steadyNanos.getAsLong() / 1_000;
  }

  @Override
  public synchronized long getAsLong() {
    long steady = steadyMicros();
    long offset = clockMicros.getAsLong() - steady;
    if (offset - offsetMicros <= jumpMicros
        || (jumped && steady - jumpedAtMicros >= GRACE_MICROS)) {
      jumped = false;
      offsetMicros = offset;
    } else if (!jumped) {
      jumped = true;
      jumpedAtMicros = steady;
      onJump.accept(offset - offsetMicros);
    }
    return steady + offsetMicros;
  }
}
