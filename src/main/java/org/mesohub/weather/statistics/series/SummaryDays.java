package org.mesohub.weather.statistics.series;

import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.weather.statistics.days.DayColumn;
import org.mesohub.weather.statistics.days.DayTable;
import org.mesohub.weather.statistics.series.DailySummary.RowDate;
import org.mesohub.weather.statistics.series.DailySummary.Value;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/** Finishes the days of a sensor's {@link DailySummary} from its rows. */
final class SummaryDays {
  /** The bits of {@link DayColumn#SOURCES} that stand for sources. */
  static final int SOURCES_MAX = 58;

  /** The bit of a day with derived values. */
  static final long DERIVED = 2L << SOURCES_MAX;

  /** A coverage of 1 in the table. */
  static final double WHOLE = 1e4;

  private final DayInput input;
  private final Periods periods;
  private final DailySummary summary;

  /** By source, the unit of its first value. */
  private final @Nullable String[] units;

  /** By source, the last value of a running maximum. */
  private final double[] lastRunning;

  /** The days that start earlier are finished. */
  private long finishedUntil;

  /**
   * @param units by source, the unit of its first value so far, which this fills in
   * @param from the start of the first day to finish
   */
  SummaryDays(DayInput input, Periods periods, @Nullable String[] units, long from) {
    this.input = input;
    this.periods = periods;
    this.summary = new DailySummary(input.sources, input.daily, periods, input.request);
    this.units = units;
    this.finishedUntil = from;
    this.lastRunning = new double[units.length];
    Arrays.fill(lastRunning, Double.NaN);
  }

  /** The unit of a table's numbers: that of the first source with a value of the variable. */
  static Optional<String> storedUnit(DayInput input, @Nullable String[] units) {
    return IntStream.range(0, units.length)
        .filter(source -> units[source] != null && (input.matching >> source & 1) != 0)
        .mapToObj(source -> Objects.requireNonNull(units[source]))
        .findFirst();
  }

  /** Takes some rows. */
  void add(int from, int to) {
    long[] times = input.cells.get(0).times();
    input.removed.forEach(
        from,
        to,
        (row, column, value, estimate) -> {
          int source = input.sourceOf(column);
          if (source >= 0) {
            Units.Conversion unit = Units.conversion(column.unit(), input.unit);
            summary.addRemoved(source, times[row], unit.apply(value), unit.apply(estimate));
          }
        });
    for (int source = 0; source < units.length; source++) {
      String unit =
          units[source] == null ? input.cells.get(source).unitOfFirst(from, to) : units[source];
      if (unit != null) {
        units[source] = unit;
        add(source, unit, from, to);
      }
    }
  }

  /** Adds to a table the days that no row after a time can change, with numbers in a unit. */
  void finish(long time, DayTable out, String unit) {
    summary.finish(time, day -> write(day, out, Units.conversion(input.unit, unit)));
  }

  long finishedUntil() {
    return finishedUntil;
  }

  long bytes() {
    return summary.bytes();
  }

  private void add(int source, String unit, int from, int to) {
    long[] times = input.cells.get(source).times();
    ColumnVector.Decimals cells = input.cells.get(source).in(unit);
    Units.Conversion conversion = Units.conversion(unit, input.unit);
    Trace trace = Trace.of(input.daily.variable(), unit);
    boolean isDaily = input.sources.get(source).isDaily();
    boolean hasTimes = input.extremeTimes.has(source);
    boolean isRunning = input.cells.get(source).column().variable().equals(PlainNames.DAILY_GUST);
    long[] tableTimes = input.dates.times();
    DailySummary.LocalDay day = null;
    DayTally open = null;
    boolean holds = from < to && input.isHeld(source, to - 1);
    long heldEnd = holds ? input.heldEndMicros(to - 1) : 0;
    for (int row = from; row < to; row++) {
      double value = Double.NaN;
      if (cells.isPresent(row)) {

        double stored = QuantityCells.value(cells, row);
        value = conversion.apply(trace != null && trace.matches(stored) ? 0 : stored);
        if (isRunning) {
          // Only a change is a gust since the last report, whenever the console's day begins.
          if (value == lastRunning[source]) {
            continue;
          }
          lastRunning[source] = value;
        }
        long time = isDaily ? input.dates.summaryTime(row, times[row], periods) : times[row];
        if (day != null
            && open != null
            && time > day.range.fromMicros()
            && time < day.range.toMicros()
            && tableTimes[row] % Micros.DAY != 0) {
          open.add(time, value);
        } else {
          RowDate date =
              input.dates.isStated(row)
                  ? RowDate.STATED
                  : isDaily && endsOwnDay(time, row) ? RowDate.IMPLIED : RowDate.NONE;
          long occurred = input.extremeTimes.of(source, row, times[row], periods);
          day = summary.add(source, time, tableTimes[row], date, value, occurred);
          open = hasTimes ? null : day.plainTally(source);
        }
        if (input.marks != null) {
          day.isDerived |= ValueInput.hasDerived(input.marks, input.daily.variable(), row, row + 1);
        }
      }
      if (holds) {
        summary.hold(source, times[row], value, heldEnd);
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

  private void write(DailySummary.LocalDay day, DayTable out, Units.Conversion conversion) {
    if (day.range.fromMicros() < finishedUntil) {
      return;
    }
    finishedUntil = day.range.toMicros();
    String element = input.daily.element();
    Value low = element.equals("mean") ? day.mean() : day.extreme(element.equals("max") ? 1 : -1);
    Value high = element.equals("midrange") ? day.extreme(1) : low;
    Value mean = element.equals("midrange") ? day.midrange(low, high) : low;
    boolean hasBoth = input.daily.hasBothExtremes();
    if (!mean.isKnown() && !(hasBoth && (low.isKnown() || high.isKnown()))) {
      return;
    }
    long sources = mean.sources() | (hasBoth ? low.sources() | high.sources() : 0);
    out.add(Micros.anchor(day.part.fromMicros(), day.part.toMicros()));
    out.setTime(DayColumn.FIRST, day.range.fromMicros());
    out.setTime(DayColumn.LAST, day.range.toMicros());
    out.set(DayColumn.SOURCES, sources | (day.isDerived ? DERIVED : 0));
    out.set(DayColumn.MEAN, DayTable.cell(conversion.apply(mean.number())));
    out.set(DayColumn.MEAN_COVERAGE, Math.round(mean.coverage() * WHOLE));
    if (hasBoth) {
      long any = mean.with(low, 0).with(high, 0).time();
      out.set(DayColumn.LOW, DayTable.cell(conversion.apply(low.number())));
      out.setTime(DayColumn.LOW_TIME, low.isKnown() ? low.time() : any);
      out.set(DayColumn.LOW_COVERAGE, Math.round(low.coverage() * WHOLE));
      out.set(DayColumn.HIGH, DayTable.cell(conversion.apply(high.number())));
      out.setTime(DayColumn.HIGH_TIME, high.isKnown() ? high.time() : any);
      out.set(DayColumn.HIGH_COVERAGE, Math.round(high.coverage() * WHOLE));
    } else {
      out.setTime(DayColumn.MEAN_TIME, mean.time());
    }
  }
}
