package org.mesohub.weather.statistics.series;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.DaySet;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.weather.statistics.PeriodResults;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.days.DayColumn;
import org.mesohub.weather.statistics.days.DayTable;
import org.mesohub.weather.statistics.time.Periods;

/** Logs the finished days of a sensor's summary in the first pass, for {@link DayStatistics}. */
final class DaySeries implements Series {
  private static final int BYTES = 500;

  private final DayInput input;
  private final Periods periods;
  private final DayLog log;

  /** By source, the unit of its first value. */
  private final @Nullable String[] units;

  /** Takes the rows since the last stored days; null while there are none. */
  private @Nullable SummaryDays days;

  /** The days that start earlier are logged. */
  private long loggedUntil = Long.MIN_VALUE;

  DaySeries(DayInput input, Periods periods, PeriodStore store) {
    this.input = input;
    this.periods = periods;
    this.log = new DayLog(store);
    this.units = new String[input.cells.size()];
  }

  @Override
  public void add(int from, int to) {
    days = days == null ? new SummaryDays(input, periods, units, loggedUntil) : days;
    days.add(from, to);
    logFinished(input.cells.get(0).times()[to - 1]);
  }

  /** Logs the days that no row after a time can change. */
  private void logFinished(long time) {
    if (days == null) {
      return;
    }
    String unit = storedUnit().orElse(input.unit);
    days.finish(time, input.finished, unit);
    loggedUntil = days.finishedUntil();
    if (input.finished.size() > 0) {
      log.append(input.finished.pack(List.of()).packed(), periods.range(), unit, new long[0]);
      input.finished.clear();
    }
  }

  /** Whether the sources of a block have the units of their earlier values. */
  boolean hasUnitsOf(DayBlock block) {
    for (int i = 1; i < block.texts().size(); i += 2) {
      int source = input.sourceNames.indexOf(block.texts().get(i));
      String unit = source < 0 ? null : units[source];
      if (unit != null && !unit.equals(block.texts().get(i + 1))) {
        return false;
      }
    }
    return true;
  }

  /** Takes some days from a block of {@link RecordedSummary}, in place of their rows. */
  void skip(DayBlock block, TimeRange stored) {
    logFinished(stored.fromMicros() + StatisticsRequest.DAY_MARGIN);
    days = null;
    long[] valued = DayTable.list(block, DayColumn.VALUED);
    var bits = new long[block.texts().size() / 2];
    for (int i = 0, at = 0; i < bits.length; i++, at += 1 + (int) valued[at]) {
      int source = input.sourceNames.indexOf(block.texts().get(1 + 2 * i));
      bits[i] = source < 0 ? 0 : 1L << source;
      if (source >= 0
          && DaySet.overlaps(
              Arrays.copyOfRange(valued, at + 1, at + 1 + (int) valued[at]), stored)) {
        units[source] = block.texts().get(2 + 2 * i);
      }
    }
    var taken = new TimeRange(Math.max(loggedUntil, stored.fromMicros()), stored.toMicros());
    log.append(block.packed(), taken.intersect(periods.range()), block.texts().get(0), bits);
    loggedUntil = Math.max(loggedUntil, stored.toMicros());
  }

  @Override
  public void end() {
    logFinished(Long.MAX_VALUE);
    days = null;
  }

  @Override
  public long bytes() {
    return BYTES + (days == null ? 0 : days.bytes());
  }

  private Optional<String> storedUnit() {
    return SummaryDays.storedUnit(input, units);
  }

  @Override
  public String unit() {
    return input
        .request
        .units()
        .unit(Derived.unitVariable(input.daily.variable()), storedUnit().orElseThrow());
  }

  @Override
  public boolean isEmpty() {
    return storedUnit().isEmpty();
  }

  @Override
  public boolean hasOnlyExtremes() {
    return isEmpty();
  }

  /** The statistics of its days in a unit. Once, after {@link #end}. */
  DayStatistics statistics(String unit) {
    return new DayStatistics(input, periods, unit, log.read());
  }

  @Override
  public Supplier<@Nullable PeriodResults> finish() {
    return statistics(unit()).results(false);
  }
}
