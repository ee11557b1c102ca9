package org.mesohub.weather.statistics.series;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.DaySet;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.series.DailySummary.Value;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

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

  /** While a block is recorded: by source, the days with values. */
  private final List<DaySet> recorded;

  private boolean hasMixedUnits;

  /** The days that start earlier are logged, since some of their rows were skipped. */
  private long storedUntil = Long.MIN_VALUE;

  private @Nullable Series plain;
  private @Nullable DayStatistics statistics;

  /** By source, the last value of a running maximum. */
  private final double[] lastRunning;

  DaySeries(DayInput input, Periods periods, PeriodStore store) {
    this.input = input;
    this.periods = periods;
    this.store = store;
    this.log = store.new Log();
    this.summary = new DailySummary(input.sources, input.daily, periods, input.request.cadence());
    this.units = new String[input.cells.size()];
    this.lastRunning = new double[units.length];
    Arrays.fill(lastRunning, Double.NaN);
    this.recorded =
        Stream.generate(DaySet::new).limit(input.isRecording ? units.length : 0).toList();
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
    DaySet days = input.isRecording ? recorded.get(source) : null;
    hasMixedUnits |= days != null && input.cells.get(source).hasOtherUnit(unit, from, to);
    boolean isRunning = input.cells.get(source).column().variable().equals(PlainNames.DAILY_GUST);
    long[] tableTimes = input.dates.times();
    DailySummary.LocalDay day = null;
    DayTally open = null;
    boolean holds = from < to && input.isHeld(source, to - 1);
    long heldEnd = holds ? input.heldEndMicros(to - 1) : 0;
    for (int row = from; row < to; row++) {
      double value = Double.NaN;
      if (cells.isPresent(row)) {
        if (days != null) {
          days.add(times[row]);
        }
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
          boolean isSummary = input.dates.isStated(row) || (isDaily && endsOwnDay(time, row));
          day = summary.add(source, time, tableTimes[row], isSummary, value);
          open = day.plainTally(source);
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

  private void log(DailySummary.LocalDay day) {
    if (day.range.fromMicros() < storedUntil) {
      return;
    }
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

  /**
   * Its texts are the name and the unit of each source. Values are rounded to the first unit of a
   * read, so there is no block of several.
   */
  @Nullable DayBlock block() {
    var texts = new ArrayList<String>();
    for (int source = 0; source < units.length; source++) {
      texts.add(units[source] == null ? "" : input.sourceNames.get(source));
      texts.add(Objects.requireNonNullElse(units[source], ""));
    }
    List<long[]> days = recorded.stream().map(DaySet::column).toList();
    return hasMixedUnits
        ? null
        : new DayRecords(log.read()).pack(texts, days, input.daily.hasBothExtremes());
  }

  boolean hasUnitsOf(DayBlock block) {
    for (int i = 0; i < block.texts().size(); i += 2) {
      int source = input.sourceNames.indexOf(block.texts().get(i));
      String unit = source < 0 ? null : units[source];
      if (unit != null && !unit.equals(block.texts().get(i + 1))) {
        return false;
      }
    }
    return true;
  }

  /** Takes from a block every day that depends on the skipped rows. */
  void skip(DayBlock block, TimeRange rows) {
    summary.finish(rows.fromMicros(), this::log);
    long[][] days = block.first(block.texts().size() / 2);
    var bits = new long[days.length];
    for (int i = 0; i < bits.length; i++) {
      int source = input.sourceNames.indexOf(block.texts().get(2 * i));
      bits[i] = source < 0 ? 0 : 1L << source;
      if (source >= 0 && DaySet.overlaps(days[i], rows)) {
        units[source] = block.texts().get(2 * i + 1);
      }
    }
    long margin = StatisticsRequest.DAY_MARGIN;
    var affected = new TimeRange(rows.fromMicros() - margin, rows.toMicros() + margin);
    log.append(DayRecords.entry(block, affected, storedUntil, bits));
    storedUntil = affected.toMicros();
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
    return Objects.requireNonNull(statistics)
        .of(new DayRecords(log.read()), plain == null ? null : plain.finish());
  }
}
