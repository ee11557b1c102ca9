package org.mesohub.weather.statistics.series;

import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.weather.statistics.PeriodResults;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/**
 * A series that may be a daily table, whose values belong to their dates in any zone. It is one if
 * all its values are at 00 UTC of {@link TableDates}, so both readings are computed until a value
 * at another time decides.
 */
final class DatedSeries implements Series {
  private final ValueInput input;
  private final Periods periods;
  final ValueSeries byTime;
  private @Nullable ValueSeries byDate;
  private long lastDate = Long.MIN_VALUE;
  private long lastStart = Long.MIN_VALUE;

  /** Whether there is more evidence than a single sample at 00 UTC. */
  private boolean certain;

  DatedSeries(ValueInput input, Periods periods, ValueSeries byTime, ValueSeries byDate) {
    this.input = input;
    this.periods = periods;
    this.byTime = byTime;
    this.byDate = byDate;
    this.certain = input.holdsMaxima() || input.holdsMinima();
  }

  @Override
  public void add(int from, int to) {
    byTime.add(from, to);
    if (byDate == null) {
      return;
    }
    long[] dates = input.dates.times();
    long[] starts = input.scratchTimes();
    IntPredicate hasValue = input.hasValue(byTime.storedUnit());
    for (int row = from; row < to; row++) {
      if (!hasValue.test(row)) {
        lastStart++; // times must ascend
      } else if (dates[row] % Micros.DAY == 0 && dates[row] > lastDate) {
        certain |= lastDate != Long.MIN_VALUE || input.dates.isStated(row);
        lastDate = dates[row];
        lastStart = periods.dayOfDate(lastDate).fromMicros();
      } else {
        byDate = null;
        return;
      }
      starts[row] = lastStart;
    }
    byDate.add(starts, from, to);
  }

  @Override
  public long bytes() {
    return byTime.bytes() + (byDate == null ? 0 : byDate.bytes());
  }

  @Override
  public String unit() {
    return byTime.unit();
  }

  @Override
  public Supplier<@Nullable PeriodResults> finish() {
    return byDate != null && certain ? byDate.finish() : byTime.finish();
  }
}
