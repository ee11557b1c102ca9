package org.mesohub.node;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.mesohub.observation.ClockReading;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's clock, checked against its log. Commit times never decrease, so one commit under a clock
 * that has jumped ahead would fix all later ones. The clock at the start is taken as it is, since
 * the machine may have been off for any time. Thread-safe.
 */
final class NodeClock {
  private static final Logger LOG = LoggerFactory.getLogger(NodeClock.class);

  private final LongSupplier clockMicros;
  private final LongSupplier loggedMicros;
  private final GuardedClock commits;

  /**
   * The last reading that was not behind the log, or else the first. Jumps are measured from it.
   */
  private long lastMicros;

  private boolean hasProblem;

  /**
   * @param uptimeNanos a clock that cannot be set, and runs while the machine sleeps
   * @param loggedMicros the time of the last entry of the log
   */
  NodeClock(LongSupplier clockMicros, LongSupplier uptimeNanos, LongSupplier loggedMicros) {
    this.clockMicros = clockMicros;
    this.loggedMicros = loggedMicros;
    this.lastMicros = clockMicros.getAsLong();
    this.commits =
        new GuardedClock(clockMicros, uptimeNanos, ClockReading.TOLERANCE_MICROS, jump -> {});
  }

  ClockReading read() {
    return new ClockReading(clockMicros.getAsLong(), loggedMicros.getAsLong());
  }

  /** The time for a new entry of the log. */
  synchronized long commitMicros() {
    ClockReading now = read();
    if (now.isBehind()) {
      return now.micros();
    }
    if (new ClockReading(lastMicros, now.loggedMicros()).isBehind()) {
      commits.restartAt(now.micros());
    }
    lastMicros = commits.getAsLong();
    return lastMicros;
  }

  /** What is wrong with the clock, for the status. Logs when that begins and ends. */
  synchronized Optional<String> problem() {
    Optional<String> problem = describe(commitMicros(), read());
    if (problem.isPresent() && !hasProblem) {
      LOG.warn("{}", problem.get());
    } else if (problem.isEmpty() && hasProblem) {
      LOG.info("the clock agrees with the log again");
    }
    hasProblem = problem.isPresent();
    return problem;
  }

  private static Optional<String> describe(long commitMicros, ClockReading now) {
    if (now.isBehind()) {
      return Optional.of(
          ("clock: it says %s, but it must be after %s; rows without a time of their own are refused."
                  + " Set the clock; if it is right, stop the node and run mesohub recover --clock")
              .formatted(time(now.micros()), time(now.bestMicros())));
    }
    return now.micros() - commitMicros <= ClockReading.TOLERANCE_MICROS
        ? Optional.empty()
        : Optional.of(
            ("clock: it has jumped from %s to %s, which commit times follow only after a day."
                    + " Set the clock; if it is right, restart the node")
                .formatted(time(commitMicros), time(now.micros())));
  }

  private static Instant time(long micros) {
    return Instant.EPOCH.plus(micros, ChronoUnit.MICROS).truncatedTo(ChronoUnit.SECONDS);
  }
}
