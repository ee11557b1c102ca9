package org.mesohub.weather.statistics.series;

import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.weather.statistics.DegreeDays;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.PeriodResults;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.Threshold;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/**
 * The statistics of periods of daily summaries, each computed for all periods at once. An
 * incomplete day counts only for extremes.
 */
final class DayStatistics {
  private final DayInput input;
  private final Periods periods;
  private final SummaryColumns days;
  private final double heatingBase;
  private final double growingBase;
  private final double cap;
  private final Statistic[] statistics;
  private final boolean hasDegreeDays;
  private final boolean needsWholeDays;

  /** By day, the candidates for the extremes. */
  private final double[] lows;

  private final double[] highs;

  /** The first day that no period has had. */
  private int next;

  DayStatistics(
      DayInput input, Periods periods, String unit, Supplier<DayLog.@Nullable Part> parts) {
    StatisticsRequest request = input.request;
    this.input = input;
    this.periods = periods;
    this.statistics = request.computed().toArray(Statistic[]::new);
    this.hasDegreeDays = request.has(Measure::isDegreeDays);
    this.needsWholeDays = request.has(one -> one == Measure.MEAN || one.isDaily());

    this.heatingBase = request.base(Measure.HDD, unit).in(unit, DegreeDays.BASE_MAX);
    this.growingBase = request.base(Measure.GDD, unit).in(unit, DegreeDays.BASE_MAX);
    Threshold limit = request.cap();
    this.cap = limit == null ? Double.NaN : limit.in(unit);
    StatisticsRequest.refuse(
        cap <= growingBase,
        "cap: must be above the base; write both with a unit, as in 50F and 86F");

    this.days =
        new SummaryColumns(input, Units.convertible(input.unit, unit) ? unit : input.unit, parts);
    boolean hasBoth = input.daily.hasBothExtremes();
    this.lows =
        hasBoth || input.daily.element().equals("min") ? days.low.values : days.low.complete;
    this.highs =
        hasBoth || input.daily.element().equals("max") ? days.high.values : days.high.complete;
  }

  /**
   * The results of the periods with days, as {@link Series#finish} has them.
   *
   * @param onlyReported whether some day of each must have a reported extreme
   */
  Supplier<@Nullable PeriodResults> results(boolean onlyReported) {
    long periodDays = Math.max(1, periods.usualMicros() / Micros.DAY);
    int expected = (int) Math.min(days.size, days.size / periodDays + 2);
    var out = new PeriodResults(statistics.length, expected);
    var groups = new DayGroups(expected);
    var totals = new Totals();
    while (next < days.size) {
      int first = next;
      totals.take(periods.at(days.instants[first]));
      if (!onlyReported || (totals.sources & input.reporting) != 0) {
        groups.add(first, next);
        totals.addTo(out);
      }
    }
    for (int i = 0; i < statistics.length; i++) {
      compute(i, groups, out);
    }
    return PeriodResults.once(out);
  }

  /** Gives its degree days to the next results of another series. */
  void addDegreeDays(PeriodResults plain) {
    var groups = new DayGroups(plain.size());
    var totals = new Totals();
    for (int row = 0; row < plain.size(); row++) {
      TimeRange period = periods.at(plain.period(row).fromMicros());
      next = RunBounds.after(days.instants, next, days.size, period.fromMicros() - 1);
      int first = next;
      totals.take(period);
      groups.add(first, next);
      totals.qualify(plain, row);
    }
    for (int i = 0; i < statistics.length; i++) {
      if (statistics[i].measure().isDegreeDays()) {
        compute(i, groups, plain);
      }
    }
  }

  /** Fills the column of the statistic at a position. */
  private void compute(int position, DayGroups groups, PeriodResults results) {
    Consumer<double[]> formula = formula(statistics[position], groups);
    if (formula != null) {
      double[] column = results.column(position);
      formula.accept(column);
      for (int row = 0; row < groups.size; row++) {
        column[row] = Digits.round(column[row]);
      }
    }
  }

  /** Null for a statistic that the summary does not have. */
  private @Nullable Consumer<double[]> formula(Statistic statistic, DayGroups groups) {
    Measure measure = statistic.measure();
    if (hasDegreeDays && statistic.isParameter()) {
      double base = measure == Measure.GDD ? growingBase : heatingBase;
      double value = statistic.name().endsWith(Statistic.CAP) ? cap : base;
      return out -> Arrays.fill(out, 0, groups.size, value);
    }
    return switch (measure) {
      case MIN -> out -> groups.extreme(lows, -1, null, out);
      case MAX -> out -> groups.extreme(highs, 1, null, out);
      case MIN_TIME -> out -> groups.extreme(lows, -1, days.low.times, out);
      case MAX_TIME -> out -> groups.extreme(highs, 1, days.high.times, out);
      case FIRST_TIME -> out -> groups.earliest(days.low.times, days.high.times, out);
      case LAST_TIME -> out -> groups.latest(days.low.times, days.high.times, out);
      case RUN_START, RUN_END ->
          out -> groups.longestRun(days.starts, days.ends, measure == Measure.RUN_START, out);
      case MEAN -> out -> groups.sum(days.mean.complete, true, out);
      case MEAN_MIN -> out -> groups.sum(days.low.complete, true, out);
      case MEAN_MAX -> out -> groups.sum(days.high.complete, true, out);
      case HDD, CDD, GDD -> out -> groups.sum(degreeDays(measure), false, out);
      case COUNT, DAYS -> groups::count;
      default -> null;
    };
  }

  private double[] degreeDays(Measure measure) {
    double[] means = days.mean.complete;
    double base = measure == Measure.GDD ? growingBase : heatingBase;
    double limit = measure == Measure.GDD ? cap : Double.NaN;
    var terms = new double[days.size];
    for (int day = 0; day < terms.length; day++) {
      terms[day] =
          measure == Measure.HDD
              ? DegreeDays.below(base, means[day])
              : DegreeDays.above(
                  base, limit, days.low.values[day], means[day], days.high.values[day]);
    }
    return terms;
  }

  /** What the coverage and the basis of a period are made of. */
  private final class Totals {
    private TimeRange period = TimeRange.ALL;
    private long start;
    private long end;
    private long sources;
    private double covered;
    private long daysMicros;

    /** Whether some day lacks an extreme, or its mean. */
    private boolean lacksExtreme;

    private boolean lacksMean;

    /** Becomes those of the next days that lie in a period. */
    void take(TimeRange of) {
      period = of;
      start = next < days.size ? days.starts[next] : Long.MAX_VALUE;
      end = Long.MAX_VALUE;
      sources = 0;
      covered = 0;
      daysMicros = 0;
      lacksExtreme = false;
      lacksMean = false;
      for (; next < days.size && days.instants[next] < of.toMicros(); next++) {
        add(next);
      }
    }

    private void add(int day) {
      boolean hasMean = !Double.isNaN(days.mean.complete[day]);
      long length = days.ends[day] - days.starts[day];
      long ofMean = hasMean ? 2 * days.mean.coverages[day] : 0;
      long ofExtremes = days.low.coverages[day] + days.high.coverages[day];
      covered += (double) length * (double) (hasDegreeDays ? ofMean : ofExtremes);
      daysMicros += length;
      sources |= days.sources[day];
      end = days.ends[day];
      lacksMean |= !hasMean;
      if (Double.isNaN(days.low.complete[day] + days.high.complete[day])) {
        lacksExtreme |=
            Double.isNaN(days.low.values[day] + days.high.values[day]) || !coversPart(day);
      }
    }

    /** Whether a day's coverage is complete for its requested part, and only extremes count. */
    private boolean coversPart(int day) {
      TimeRange whole = periods.day(days.starts[day]);
      double share =
          (double) Micros.length(whole.intersect(periods.range())) / Micros.length(whole);
      long coverage = Math.min(days.low.coverages[day], days.high.coverages[day]);
      return share < 1 && coverage >= days.needed * share && !needsWholeDays;
    }

    private boolean lacksDays(TimeRange closed) {
      return covered > 0 && daysMicros + Micros.DAY / 2 < periods.elapsed(closed, end, 0);
    }

    private double coverage(TimeRange closed) {
      return Digits.share(covered / (2 * SummaryDays.WHOLE) / periods.elapsed(closed, end, 0));
    }

    /** Appends the period, without its values. */
    void addTo(PeriodResults out) {
      TimeRange closed = periods.closed(period, start, end);
      int row = out.add(closed.fromMicros(), closed.toMicros());
      out.setCoverage(row, coverage(closed));
      out.setBasis(
          row, marked(input.basis(sources), lacksExtreme || (hasDegreeDays && lacksDays(closed))));
    }

    /** Says in the row of another series what its degree days lack. */
    void qualify(PeriodResults plain, int row) {
      boolean isIncomplete = lacksMean || lacksDays(plain.period(row));
      if (isIncomplete && covered > 0) {
        plain.setCoverage(
            row, Math.min(plain.coverage(row), coverage(periods.closed(period, start, end))));
      }
      plain.setBasis(row, marked(plain.basis(row), isIncomplete));
    }

    private String marked(String basis, boolean isIncomplete) {
      if (!isIncomplete && (sources & DailySummary.SPARSE) == 0) {
        return basis;
      }
      String sparse = (sources & DailySummary.SPARSE) == 0 ? "" : " sparse_samples";
      return (basis + sparse + (isIncomplete ? " incomplete" : "")).strip();
    }
  }
}
