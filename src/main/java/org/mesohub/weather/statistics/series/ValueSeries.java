package org.mesohub.weather.statistics.series;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.storage.scan.derived.HeldMean;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.PeriodResults;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.Subject;
import org.mesohub.weather.statistics.days.DayColumn;
import org.mesohub.weather.statistics.days.DayTable;
import org.mesohub.weather.statistics.time.Gaps;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/** A series of sampled values. It is aggregated in its stored unit, and results are converted. */
final class ValueSeries implements Series {
  private static final int BYTES = 900;

  /** The positions in a {@link PeriodEntry}; the statistics and then the gaps follow. */
  private static final int IS_DERIVED = 0;

  private static final int BASIS = 1;

  /** The share of the reports' values that are present. */
  private static final int PRESENT = 2;

  private static final int VALUES = 3;

  private final ValueInput input;
  private final ValuePlan plan;
  private final Periods periods;
  private final PeriodStore.Log log;

  private final ReportTimes times;
  private final @Nullable LongestRun run;
  private final Scalars scalars;
  private final @Nullable DailyExtremes days;
  private final @Nullable WindVectors wind;

  /** One for each computed statistic that has its own, in their order. */
  private final Accumulator[] accumulators;

  private final @Nullable SummaryExtremes summaries;

  /** Null unless its periods are made of finished days. */
  private @Nullable SampleDays byDays;

  /** Whether a value stands for much more than a period, so that it is no total of one. */
  private final boolean exceedsPeriods;

  /** Whether the extremes of the current samples can be found from their keys. */
  private boolean hasKeys;

  private boolean hasMeans;
  private @Nullable String speedUnit;
  private TimeRange period = new TimeRange(0, Long.MIN_VALUE);
  private boolean derived;

  /** That of the last report's period; null unless the values hold. */
  private @Nullable HeldMean held;

  /** Of the means of held values in the open period, which are several in a daily cycle. */
  private double heldSum;

  private int heldCount;

  /**
   * @param dated whether each value is that of a whole date
   */
  ValueSeries(
      ValueInput input, String storedUnit, Periods periods, PeriodStore.Log log, boolean dated) {
    StatisticsRequest request = input.request;
    Column column = input.cells.column();
    long interval = column.intervalSeconds() * Micros.SECOND;
    this.input = input;
    this.plan = input.plan(storedUnit);
    this.periods = periods;
    this.log = log;
    this.run = plan.needsRuns ? new LongestRun() : null;
    this.times = new ReportTimes(request.cadence(), interval, run);
    this.scalars = new Scalars(plan);
    var own = new ArrayList<Accumulator>();
    for (Statistic statistic : request.computed()) {
      Accumulator.Factory factory = statistic.measure().accumulator(plan.kind);
      if (factory != null) {
        own.add(factory.create(column.variable(), storedUnit, plan.conversion));
      }
    }
    this.accumulators = own.toArray(Accumulator[]::new);
    boolean summarized = input.holdsMeans || (dated && !input.reported.isEmpty());
    this.summaries = summarized ? new SummaryExtremes() : null;
    this.exceedsPeriods = interval / 3 * 2 > periods.usualMicros();
    boolean isDaily = interval <= 25 * Micros.HOUR;
    var single =
        new DailyExtremes.Single(
            isDaily && (summarized || input.holdsMinima()),
            isDaily && (summarized || input.holdsMaxima()));
    this.days = plan.needsDays ? new DailyExtremes(periods, plan.conversion, single) : null;
    this.wind = plan.needsWind ? new WindVectors(request, plan.kind) : null;
  }

  /** Makes its periods of finished days, if they can give its statistics. Before the first row. */
  ValueSeries preferringDays() {
    byDays =
        summaries == null && SampleDays.suit(plan) ? new SampleDays(periods, plan.shift) : null;
    return this;
  }

  boolean isByDays() {
    return byDays != null;
  }

  @Override
  public void add(int from, int to) {
    long[] own = input.cells.times();
    if (!input.dates.moves(input.cells.column(), periods)) {
      add(own, from, to);
      return;
    }
    long[] moved = input.scratchTimes();
    IntPredicate hasValue = input.hasValue(storedUnit());
    long last = Long.MIN_VALUE / 2;
    for (int row = from; row < to; row++) {
      // Times must ascend, also in the rows of other series.
      last =
          Math.max(
              last + 1,
              hasValue.test(row) ? input.dates.summaryTime(row, own[row], periods) : last);
      moved[row] = last;
    }
    add(moved, from, to);
  }

  /** With other times for the rows of the batch. */
  void add(long[] time, int from, int to) {
    ColumnVector.Decimals cells = input.cells.in(storedUnit());
    if (byDays != null) {
      if (from < to && holds(to - 1)) {
        byDays.hold();
        HeldMean ofRead = input.heldMean(to - 1);
        held = held == null ? ofRead : held.endingAs(ofRead);
      }
      byDays.add(time, cells, from, to, input.finished);
      addFinished();
      return;
    }
    int end = firstAt(time, from, to, periods.range().toMicros());
    int start = firstAt(time, from, end, periods.range().fromMicros());
    addMargin(time, cells, from, start);
    if (held == null && from < to && holds(to - 1)) {
      held = input.heldMean(to - 1);
    }
    hold(held, time, cells, from, start);
    if (plan.kind != Subject.Kind.DIRECTION && summaries == null) {
      input.samples.read(time, cells, start, end);
      if (wind != null) {
        input.samples.readCompanions(cells, input.companion("deg"), start, end);
      }
      prepare(input.samples);
    }
    for (int row = start, next; row < end; row = next) {
      if (time[row] - plan.shift >= period.toMicros()) {
        close();
        period = periods.at(time[row] - plan.shift);
        held = held == null ? null : held.next(period.intersect(periods.range()));
      }
      next = firstAt(time, row + 1, end, period.toMicros());
      if (plan.kind == Subject.Kind.DIRECTION) {
        addDirections(time, cells, row, next);
      } else if (summaries == null) {
        input.samples.advance(period.toMicros() + plan.shift - 1);
        times.add(input.samples);
        addSamples(input.samples);
        hold(held, time, cells, row, next);
      } else {
        addSummaries(summaries, time, cells, row, next);
      }
      derived = derived || input.hasDerived(row, next);
    }
    addMargin(time, cells, end, to);
  }

  /**
   * Adds some rows of the range, in time order, to a series whose only period is that range. Its
   * coverage is then meaningless.
   *
   * @param rows has them at the positions {@code from} to {@code to - 1}
   */
  void addPicked(ColumnVector.Decimals cells, int[] rows, int from, int to) {
    long[] time = input.cells.times();
    period = periods.range();
    if (plan.kind == Subject.Kind.DIRECTION) {
      for (int i = from; i < to; i++) {
        addDirections(time, cells, rows[i], rows[i] + 1);
      }
    } else {
      Samples samples = input.samples;
      samples.pick(time, cells, wind == null ? null : input.companion("deg"), rows, from, to);
      prepare(samples);
      times.addWithoutGaps(samples);
      addSamples(samples);
    }
    for (int i = from; input.mayBeDerived() && !derived && i < to; i++) {
      derived = input.hasDerived(rows[i], rows[i] + 1);
    }
  }

  /** Whether its mean is that of held values, at the station of a row. */
  boolean holds(int row) {
    return plan.kind != Subject.Kind.DIRECTION && summaries == null && input.isHeld(row);
  }

  /** Gives some reports to a mean, if there is one. */
  void hold(@Nullable HeldMean mean, long[] time, ColumnVector.Decimals cells, int from, int to) {
    for (int row = from; mean != null && row < to; row++) {
      mean.add(time[row], scalars.measured(QuantityCells.value(cells, row)));
    }
  }

  /** Counts a finished mean in the open period, if there is one. */
  void addHeld(@Nullable HeldMean finished) {
    double mean = finished == null ? Double.NaN : finished.mean();
    if (!Double.isNaN(mean)) {
      heldSum += mean;
      heldCount++;
    }
  }

  private void addFinished() {
    if (input.finished.size() > 0) {
      addDays(input.finished, 0, input.finished.size());
      input.finished.clear();
    }
  }

  /** Takes some days from a stored table, in place of their rows. */
  void skip(DayTable stored, TimeRange days) {
    TimeRange taken = Objects.requireNonNull(byDays).skip(days, input.finished);
    addFinished();
    addDays(stored, stored.rowAt(taken.fromMicros()), stored.rowAt(taken.toMicros()));
  }

  private void addDays(DayTable table, int from, int to) {
    long[] instants = table.get(DayColumn.INSTANT);
    TimeRange range = periods.range();
    if (held == null && from < to && table.get(DayColumn.HELD_UNTIL)[from] != 0) {
      held = new HeldMean(new TimeRange(0, 0), Long.MAX_VALUE); // stored days are long past
    }
    for (int row = from, next; row < to; row = next) {
      if (!range.contains(instants[row])) {
        close();
        next = row + 1;
        times.add(table, row, next);
        hold(table, row, next);
        times.drainTo(gap -> {});
        continue;
      }
      if (instants[row] >= period.toMicros()) {
        close();
        period = periods.at(instants[row]);
        held = held == null ? null : held.next(period.intersect(range));
      }
      next =
          RunBounds.after(instants, row + 1, to, Math.min(period.toMicros(), range.toMicros()) - 1);
      times.add(table, row, next);
      scalars.add(table, row, next);
      hold(table, row, next);
      if (days != null) {
        days.add(table, row, next);
      }
    }
  }

  /** Gives some finished days to the mean of held values, if there is one. */
  private void hold(DayTable table, int from, int to) {
    for (int row = from; held != null && row < to; row++) {
      long instant = table.get(DayColumn.INSTANT)[row];
      held.addDay(
          DayTable.ofBits(table.get(DayColumn.HELD_SUM)[row]),
          table.get(DayColumn.HELD_TIME)[row],
          instant + table.get(DayColumn.LAST)[row],
          DayTable.ofBits(table.get(DayColumn.HELD_LAST)[row]),
          instant + table.get(DayColumn.HELD_UNTIL)[row]);
    }
  }

  private void addMargin(long[] time, ColumnVector.Decimals cells, int from, int to) {
    for (int row = from; row < to; row++) {
      if (cells.isPresent(row)) {
        times.addOutside(time[row]);
      }
    }
  }

  private int firstAt(long[] time, int from, int to, long instant) {
    return RunBounds.after(time, from, to, instant + plan.shift - 1);
  }

  /** Reads only what the requested statistics need. */
  private void prepare(Samples samples) {
    // A trace keeps its code in the extremes of a period, and is zero in those of a day.
    hasKeys = plan.needsExtremes && (days == null || !scalars.hasTraces()) && samples.readKeys();
    if ((plan.needsExtremes && !hasKeys)
        || scalars.needsValues()
        || accumulators.length > 0
        || wind != null) {
      samples.readValues();
    }
  }

  /** Adds those of the open period. */
  private void addSamples(Samples samples) {
    if (samples.from == samples.to) {
      return;
    }
    scalars.add(samples);
    if (plan.needsExtremes && !hasKeys) {
      addExtremesSingly(samples);
    } else if (days != null) {
      addDays(days, samples);
    } else if (plan.needsExtremes) {
      samples.findExtremes(samples.from, samples.to);
      scalars.addExtremes(samples, samples.from);
    }
    for (Accumulator one : accumulators) {
      one.add(samples.times, samples.values, samples.from, samples.to);
    }
    if (wind != null) {
      wind.add(samples, plan.conversion);
    }
  }

  private void addDays(DailyExtremes daily, Samples samples) {
    for (int from = samples.from, to; from < samples.to; from = to) {
      long time = samples.times[from] - plan.shift;
      to = firstAt(samples.times, from + 1, samples.to, daily.open(time));
      if (plan.needsExtremes) {
        samples.findExtremes(from, to);
        scalars.addExtremes(samples, from);
        daily.add(time, samples.min, samples.max, to - from);
      } else {
        daily.add(time, Double.NaN, Double.NaN, to - from);
      }
    }
  }

  private void addExtremesSingly(Samples samples) {
    for (int i = samples.from; i < samples.to; i++) {
      double value = samples.values[i];
      scalars.addExtremes(samples.times[i], value, value);
      if (days != null) {
        days.add(
            samples.times[i] - plan.shift, scalars.measured(value), scalars.measured(value), 1);
      }
    }
  }

  private void addSummaries(
      SummaryExtremes extremes, long[] time, ColumnVector.Decimals means, int from, int to) {
    scalars.addToSum(means, from, to);
    IntToDoubleFunction minima = input.reported.minima(storedUnit());
    IntToDoubleFunction maxima = input.reported.maxima(storedUnit());
    IntPredicate hasValue = input.hasValue(storedUnit());
    for (int row = from; row < to; row++) {
      if (!hasValue.test(row)) {
        continue;
      }
      double mean = QuantityCells.value(means, row);
      double minimum = minima.applyAsDouble(row);
      double maximum = maxima.applyAsDouble(row);
      times.add(time[row]);
      extremes.add(time[row], minimum, mean, maximum);
      if (days != null) {
        days.add(time[row] - plan.shift, minimum, maximum, 1);
      }
      if (!Double.isNaN(mean)) {
        hasMeans = true;
        scalars.add(time[row], mean);
        for (Accumulator one : accumulators) {
          one.addSummary(time[row], mean);
        }
        if (wind != null) {
          wind.add(QuantityCells.value(input.companion("deg"), row), plan.conversion.apply(mean));
        }
      }
    }
  }

  private void addDirections(long[] time, ColumnVector.Decimals cells, int from, int to) {
    speedUnit = speedUnit == null ? input.companionUnit(from, to) : speedUnit;
    ColumnVector.Decimals speeds = speedUnit == null ? null : input.companion(speedUnit);
    for (int row = from; row < to; row++) {
      double speed = speeds == null ? Double.NaN : QuantityCells.value(speeds, row);
      if (cells.isPresent(row) || speed == 0) {
        times.add(time[row]);
        Objects.requireNonNull(wind).add(QuantityCells.value(cells, row), speed);
      }
    }
  }

  private void close() {
    addHeld(held);
    double heldMean = heldCount == 0 ? Double.NaN : plan.conversion.apply(heldSum / heldCount);
    heldSum = 0;
    heldCount = 0;
    if (times.count() == 0) {
      return;
    }
    List<Statistic> statistics = input.request.computed();
    if (summaries != null) {
      summaries.applyTo(scalars);
    }
    PeriodEntry entry = log.begin(period, times.first(), times.last());
    entry.accept(derived ? 1 : 0);
    entry.accept(summaries == null ? 0 : summaries.basisCode(statistics));
    entry.add(
        summaries == null
            ? 1
            : (double) summaries.fewest(statistics, times.count()) / (double) times.count());
    for (int i = 0, next = 0; i < statistics.size(); i++) {
      Measure measure = statistics.get(i).measure();
      boolean hasOwn = measure.accumulator(plan.kind) != null;
      double value = hasOwn ? accumulators[next++].finish() : value(statistics.get(i));
      boolean isMean = measure == Measure.MEAN || measure == Measure.TIME_WEIGHTED_MEAN;
      entry.add(Digits.round(isMean && !Double.isNaN(heldMean) ? heldMean : value));
    }
    times.drainTo(entry);
    log.end();
    if (summaries != null) {
      summaries.clear();
    }
    derived = false;
    scalars.clear();
    if (days != null) {
      days.clear();
    }
    if (wind != null) {
      wind.clear();
    }
  }

  private double value(Statistic statistic) {
    Measure measure = statistic.measure();
    if (!measure.appliesTo(plan.kind)
        || measure.isDegreeDays()
        || measure.is(Measure.Trait.LONG)
        || (measure == Measure.SUM && (exceedsPeriods || plan.isTemperature))) {
      return Double.NaN;
    }
    if (summaries != null && summaries.means() == 0) {
      if (measure == Measure.STD || measure == Measure.PERCENTILE || measure.isWind()) {
        return Double.NaN;
      }
    } else if (summaries != null && measure == Measure.COUNT) {
      return (double) summaries.means();
    }
    if (measure == Measure.FIRST_TIME || measure == Measure.LAST_TIME) {
      return (double) (measure == Measure.FIRST_TIME ? times.first() : times.last());
    }
    if (run != null && measure.isRun()) {
      return (double) (measure == Measure.RUN_START ? run.start() : run.end());
    }
    if (wind != null && (measure.isWind() || plan.kind == Subject.Kind.DIRECTION)) {
      return wind.value(statistic);
    }
    if (days != null && measure.isDaily()) {
      return days.value(measure);
    }
    return measure == Measure.COUNT ? (double) times.count() : scalars.value(statistic);
  }

  @Override
  public long bytes() {
    return BYTES
        + times.bytes()
        + scalars.bytes()
        + (byDays == null ? 0 : byDays.bytes())
        + (wind == null ? 0 : wind.bytes());
  }

  @Override
  public boolean hasOnlyExtremes() {
    return input.holdsMeans && !hasMeans;
  }

  String storedUnit() {
    return plan.column.unit();
  }

  @Override
  public String unit() {
    return plan.unit;
  }

  @Override
  public Supplier<@Nullable PeriodResults> finish() {
    if (byDays != null) {
      byDays.finish(input.finished);
      addFinished();
    }
    close();
    return log.results(input.request.computed().size(), new Results()::add);
  }

  /** Gives the finished periods their coverage, which needs the cadence of the whole series. */
  private final class Results {
    /** Of the latest period; most have the gaps of the one before. */
    private long recorded;

    private long cadence;
    private long uncovered;

    void add(PeriodEntry entry, PeriodResults out) {
      long interval = periods.recordedInterval(entry.last());
      if (interval != recorded || !entry.repeatsFrom(VALUES + out.width())) {
        var gaps = new Gaps(entry.wordsFrom(VALUES + out.width()));
        recorded = interval;
        cadence = times.cadence(gaps, interval);
        uncovered = gaps.uncovered(cadence);
      }
      TimeRange closed = periods.closed(entry.period(), entry.first(), entry.last() + cadence);
      int row = out.add(closed.fromMicros(), closed.toMicros());
      for (int statistic = 0; statistic < out.width(); statistic++) {
        out.setValue(row, statistic, entry.number(VALUES + statistic));
      }
      double covered = coverage(periods, closed, entry.first(), entry.last(), uncovered, cadence);
      out.setCoverage(row, Digits.share(covered * entry.number(PRESENT)));
      String basis = SummaryExtremes.basis((int) entry.word(BASIS));
      out.setBasis(row, entry.word(IS_DERIVED) == 0 ? basis : ("derived " + basis).strip());
    }
  }

  /**
   * The share of a period that the values from one time to another cover.
   *
   * @param uncovered as {@link Gaps#uncovered}
   */
  static double coverage(
      Periods periods, TimeRange period, long first, long last, long uncovered, long cadence) {
    long covered = last - first + cadence - uncovered;
    long length = periods.elapsed(period, last + cadence, 0);
    // Less than half an interval is jitter or a clock change, and no missing report.
    return 2 * (length - covered) < cadence ? 1 : (double) covered / length;
  }
}
