package org.mesohub.node;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Retention.Mark;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The clock by which rows and superseded values expire. Expiry is irreversible, so no single clock
 * decides it: this is the earliest of the members' clocks. If the local clock jumps a day ahead, or
 * starts a day ahead of the last commit, the jump takes effect a day later, which gives an operator
 * time to notice. Used by one thread.
 */
final class ExpiryClock implements LongSupplier {
  private static final Logger LOG = LoggerFactory.getLogger(ExpiryClock.class);

  /** A larger forward jump means a wrong clock, or a machine that was off or suspended. */
  private static final long JUMP_MICROS = TimeUnit.DAYS.toMicros(1);

  private final GuardedClock local;
  private final Supplier<OptionalLong> others;

  /**
   * @param clockMicros wall clock, microseconds since 1970
   * @param steadyNanos monotonic clock
   * @param lastMicros time of the last commit; null without one
   * @param others the earliest of the other members' clocks; empty if none applies
   */
  ExpiryClock(
      LongSupplier clockMicros,
      LongSupplier steadyNanos,
      @Nullable Long lastMicros,
      Supplier<OptionalLong> others) {
    this.others = others;
    this.local = new GuardedClock(clockMicros, steadyNanos, JUMP_MICROS, ExpiryClock::warn);
    if (lastMicros != null && clockMicros.getAsLong() - lastMicros > JUMP_MICROS) {
      local.restartAt(lastMicros);
    }
  }

  /** The clock of a node that has just opened its log; {@code cluster} is null on a single node. */
  static ExpiryClock of(
      NodeEnvironment environment, CatalogueState state, @Nullable ClusterModule cluster) {
    var marks = state.retention().marks();
    Mark last = marks.isEmpty() ? null : marks.getLast();
    return new ExpiryClock(
        environment.clockMicros(),
        environment.steadyNanos(),
        last == null ? null : last.timeMicros(),
        cluster == null ? OptionalLong::empty : cluster::earliestMemberMicros);
  }

  @Override
  public long getAsLong() {
    return Math.min(local.getAsLong(), others.get().orElse(Long.MAX_VALUE));
  }

  private static void warn(long jumpMicros) {
    LOG.warn(
        "this node's clock is {} days ahead of its previous reading or of the last commit: if"
            + " it is wrong, correct it within a day; until then retention and expiry ignore"
            + " the jump",
        TimeUnit.MICROSECONDS.toDays(jumpMicros));
  }
}
