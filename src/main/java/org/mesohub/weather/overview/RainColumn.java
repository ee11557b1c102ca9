package org.mesohub.weather.overview;

import java.util.concurrent.TimeUnit;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueRange;
import org.mesohub.weather.statistics.precipitation.Reports;

/**
 * Follows the reports in one column of precipitation, to recognize those whose effect on the day's
 * total is certain. Not thread-safe.
 */
final class RainColumn {
  private static final long HOUR = TimeUnit.HOURS.toMicros(1);

  /** The amounts before and after a report decide which time it covers. */
  private static final int STEADY_GAPS_MIN = 3;

  private final Column column;
  private final long intervalMicros;

  /** Larger amounts may fail the range check of totals. */
  private final double amountMax;

  private long timeMicros = Long.MIN_VALUE;
  private double amount = Double.NaN;
  private long changedMicros;
  private int steadyGaps;

  /** Whether hourly amounts were reported at different minutes, and so form cycles. */
  private boolean cyclic;

  RainColumn(Column column) {
    this.column = column;
    this.intervalMicros = TimeUnit.SECONDS.toMicros(column.intervalSeconds());
    this.amountMax =
        Reports.isCounter(column) || !Units.convertible("mm", column.unit())
            ? Double.NaN
            : Units.convert(ValueRange.precipitationMax(1), "mm", column.unit());
  }

  /**
   * @param next NaN for a text
   */
  void add(long time, double next) {
    if (timeMicros != Long.MIN_VALUE) {
      cyclic |= intervalMicros == HOUR && (time - timeMicros) % HOUR != 0;
      steadyGaps = isSteady(time) ? steadyGaps + 1 : 0;
    }
    changedMicros = repeats(next) ? changedMicros : time;
    timeMicros = time;
    amount = next;
  }

  /** Whether an amount neither overlaps the one before nor may reach into another day. */
  private boolean isSteady(long time) {
    long gap = time - timeMicros;
    return gap <= HOUR && gap >= intervalMicros - (intervalMicros < HOUR ? intervalMicros / 24 : 0);
  }

  /** Whether the next report adds exactly its amount to the total of this column. */
  boolean adds(long time, double next, TimeRange day) {
    return timeMicros > day.fromMicros()
        && !cyclic
        && steadyGaps >= STEADY_GAPS_MIN
        && isSteady(time)
        && isPlain(amount)
        && isPlain(next);
  }

  private boolean isPlain(double value) {
    return value >= 0 && value < amountMax && !Trace.is(column, value);
  }

  boolean repeats(double next) {
    return next == amount;
  }

  /** Whether it has reported nothing but no rain since before a day. */
  boolean isDry(TimeRange day) {
    return changedMicros < day.fromMicros()
        && timeMicros > day.fromMicros()
        && (amount == 0 || Reports.isCounter(column));
  }
}
