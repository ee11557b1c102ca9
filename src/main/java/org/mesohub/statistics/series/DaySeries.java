package org.mesohub.statistics.series;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.query.derived.Derived;
import org.mesohub.statistics.series.DailySummary.Value;
import org.mesohub.statistics.time.Micros;
import org.mesohub.statistics.time.Periods;

/** Logs the {@link DailySummary} of a sensor in the first pass, for {@link DayStatistics}. */
final class DaySeries implements Series {
  private static final int BYTES = 500;

  private final DayInput input;
  private final Periods periods;
  private final PeriodStore store;
  private final PeriodStore.Log log;
  private final DailySummary summary;

  /** By source, the unit of its first value. */
  private final @Nullable String[] units;

  private @Nullable Series plain;
  private @Nullable DayStatistics statistics;

  DaySeries(DayInput input, Periods periods, PeriodStore store) {
    this.input = input;
    this.periods = periods;
    this.store = store;
    this.log = store.new Log();
    this.summary = new DailySummary(input.sources, input.daily, periods, input.request.cadence());
    this.units = new String[input.cells.size()];
  }

  @Override
  public void add(int from, int to) {
    if (plain == null && input.plain != null) {
      plain = input.plain.open(from, to, () -> periods, store);
    }
    if (plain != null) {
      plain.add(from, to);
    }
    for (int source = 0; source < units.length; source++) {
      String unit =
          units[source] == null ? input.cells.get(source).unitOfFirst(from, to) : units[source];
      if (unit != null) {
        units[source] = unit;
        add(source, unit, from, to);
      }
    }
    if (units.length > 0) {
      summary.finish(input.cells.get(0).times()[to - 1], this::log);
    }
  }

  private void add(int source, String unit, int from, int to) {
    long[] times = input.cells.get(source).times();
    ColumnVector.Decimals cells = input.cells.get(source).in(unit);
    Units.Conversion conversion = Units.conversion(unit, input.unit);
    Trace trace = Trace.of(input.daily.variable(), unit);
    boolean isDaily = input.sources.get(source).isDaily();
    for (int row = from; row < to; row++) {
      if (cells.isPresent(row)) {
        double value = QuantityCells.value(cells, row);
        long time = isDaily ? input.dates.summaryTime(row, times[row], periods) : times[row];
        DailySummary.LocalDay day =
            summary.add(
                source,
                time,
                input.dates.times()[row],
                input.dates.isStated(row) || (isDaily && endsOwnDay(time, row)),
                conversion.apply(trace != null && trace.matches(value) ? 0 : value));
        day.isDerived |= ValueInput.hasDerived(input.marks, input.daily.variable(), row, row + 1);
      }
    }
  }

  /**
   * Summaries come in a day's last minute, and METAR's pair of extremes minutes before a full hour.
   * Where the station's zone is unknown, so is its morning, and both extremes in one row keep one
   * date.
   */
  private boolean endsOwnDay(long time, int row) {
    return Math.floorMod(time, 15 * Micros.MINUTE) >= 14 * Micros.MINUTE
        || ((!periods.isZoneStated() || Math.floorMod(time, Micros.HOUR) > 50 * Micros.MINUTE)
            && input.maxima.stream().anyMatch(one -> one.unitOfFirst(row, row + 1) != null));
  }

  private void log(DailySummary.LocalDay day) {
    String element = input.daily.element();
    Value low = element.equals("mean") ? day.mean() : day.extreme(element.equals("max") ? 1 : -1);
    Value high = element.equals("midrange") ? day.extreme(1) : low;
    Value mean = element.equals("midrange") ? day.midrange(low, high) : low;
    if (!input.daily.hasBothExtremes()) {
      low = mean;
      high = mean;
    }
    if (low.isKnown() || high.isKnown() || mean.isKnown()) {
      log.append(DayStatistics.record(day.range, day.isDerived, low, high, mean));
    }
  }

  @Override
  public void end() {
    summary.finish(Long.MAX_VALUE, this::log);
    statistics = isEmpty() ? null : new DayStatistics(input, periods, unit());
  }

  @Override
  public long bytes() {
    return BYTES + summary.bytes() + (plain == null ? 0 : plain.bytes());
  }

  private Optional<String> storedUnit() {
    return IntStream.range(0, units.length)
        .filter(source -> input.daily.matches(input.cells.get(source).column()))
        .mapToObj(source -> units[source])
        .filter(Objects::nonNull)
        .findFirst();
  }

  @Override
  public String unit() {
    return plain != null
        ? plain.unit()
        : input
            .request
            .units()
            .unit(Derived.unitVariable(input.daily.variable()), storedUnit().orElseThrow());
  }

  @Override
  public boolean isEmpty() {
    return input.plain == null ? storedUnit().isEmpty() : plain == null;
  }

  @Override
  public boolean hasOnlyExtremes() {
    return plain == null ? isEmpty() : plain.hasOnlyExtremes();
  }

  @Override
  public Supplier<@Nullable PeriodResult> finish() {
    return Objects.requireNonNull(statistics).of(log.read(), plain == null ? null : plain.finish());
  }
}
