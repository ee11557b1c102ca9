package org.mesohub.weather.statistics.series;

import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.weather.statistics.DegreeDays;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.Threshold;
import org.mesohub.weather.statistics.series.DailySummary.Value;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/** The statistics of periods of daily summaries. An incomplete day counts only for extremes. */
final class DayStatistics {
  /** Positions of a day's numbers; each is followed by its coverage. */
  private static final int LOW = 0;

  private static final int HIGH = 2;
  private static final int MEAN = 4;

  private final DayInput input;
  private final Periods periods;
  private final Units.Conversion conversion;
  private final double heatingBase;
  private final double growingBase;
  private final double cap;

  private final Statistic[] statistics;
  private final boolean hasDegreeDays;
  private final boolean hasRuns;
  private final LongestRun run = new LongestRun();

  /** Whether the low, or the high, of an incomplete day counts. */
  private final boolean isLow;

  private final boolean isHigh;
  private @Nullable Summary ahead;

  /** The time by which that day belongs to a period. */
  private long middle;

  DayStatistics(DayInput input, Periods periods, String unit) {
    this.input = input;
    this.periods = periods;
    this.statistics = input.request.computed().toArray(Statistic[]::new);
    this.hasDegreeDays = input.request.has(Measure::isDegreeDays);
    this.hasRuns = input.request.has(Measure::isRun);
    this.isLow = input.daily.hasBothExtremes() || input.daily.element().equals("min");
    this.isHigh = input.daily.hasBothExtremes() || input.daily.element().equals("max");
    this.conversion =
        Units.conversion(input.unit, Units.convertible(input.unit, unit) ? unit : input.unit);
    this.heatingBase = input.request.base(Measure.HDD, unit).in(unit, DegreeDays.BASE_MAX);
    this.growingBase = input.request.base(Measure.GDD, unit).in(unit, DegreeDays.BASE_MAX);
    Threshold limit = input.request.cap();
    this.cap = limit == null ? Double.NaN : limit.in(unit);
    StatisticsRequest.refuse(
        cap <= growingBase,
        "cap: must be above the base; write both with a unit, as in 50F and 86F");
  }

  /** A day as it is logged. Its first time is that of the low, and its last that of the high. */
  static Summary record(TimeRange day, boolean isDerived, Value low, Value high, Value mean) {
    long any = mean.with(low, 0).with(high, 0).time();
    return new Summary(
        day,
        low.isKnown() ? low.time() : any,
        high.isKnown() ? high.time() : any,
        isDerived,
        new long[] {low.sources() | high.sources() | mean.sources()},
        new double[] {
          low.number(),
          low.coverage(),
          high.number(),
          high.coverage(),
          mean.number(),
          mean.coverage()
        });
  }

  /**
   * @param plain results that lack only their degree days; null for those of the summary itself
   */
  Supplier<@Nullable PeriodResult> of(
      Supplier<@Nullable Summary> days, @Nullable Supplier<@Nullable PeriodResult> plain) {
    advance(days);
    return () -> {
      if (plain == null) {
        return ahead == null ? null : read(days, middle).result();
      }
      PeriodResult next = plain.get();
      return next == null ? null : read(days, next.period().fromMicros()).addedTo(next);
    };
  }

  private void advance(Supplier<@Nullable Summary> days) {
    while ((ahead = days.get()) != null) {
      middle = Micros.anchor(ahead.period().fromMicros(), ahead.period().toMicros());
      if (isRequested(ahead.period())) {
        return;
      }
    }
  }

  /** A day that the range cuts has its own row, but is in a longer period only with its middle. */
  private boolean isRequested(TimeRange day) {
    return periods.range().contains(middle)
        || (!periods.range().intersect(day).isEmpty() && periods.at(middle).equals(day));
  }

  private Totals read(Supplier<@Nullable Summary> days, long time) {
    var totals = new Totals(periods.at(time));
    for (; ahead != null && middle < totals.period.toMicros(); advance(days)) {
      if (totals.period.contains(middle)) {
        totals.add(ahead);
      }
    }
    return totals;
  }

  private final class Totals {
    private final TimeRange period;

    private final double[] sums = new double[statistics.length];
    private final int[] counts = new int[statistics.length];

    private double low = Double.NaN;
    private double high = Double.NaN;
    private long lowTime;
    private long highTime;
    private long first = Long.MAX_VALUE;
    private long last;
    private long start = Long.MAX_VALUE;
    private long end = Long.MAX_VALUE;
    private long sources;
    private double covered;
    private long daysMicros;
    private boolean isIncomplete;
    private boolean isDerived;

    Totals(TimeRange period) {
      this.period = period;
      if (hasRuns) {
        run.clear();
      }
    }

    void add(Summary day) {
      double[] own = day.values();
      double lowest = conversion.apply(own[LOW]);
      double highest = conversion.apply(own[HIGH]);
      double least = complete(own, LOW);
      double greatest = complete(own, HIGH);
      double mean = complete(own, MEAN);
      double min = isLow ? lowest : least;
      double max = isHigh ? highest : greatest;
      if (Double.isNaN(low) || min < low) {
        low = min;
        lowTime = day.first();
      }
      if (Double.isNaN(high) || max > high) {
        high = max;
        highTime = day.last();
      }
      for (int i = 0; i < sums.length; i++) {
        double term =
            switch (statistics[i].measure()) {
              case MEAN -> mean;
              case MEAN_MIN -> least;
              case MEAN_MAX -> greatest;
              case HDD -> DegreeDays.below(heatingBase, mean);
              case CDD -> DegreeDays.above(heatingBase, Double.NaN, least, mean, greatest);
              case GDD -> DegreeDays.above(growingBase, cap, lowest, mean, highest);
              case COUNT, DAYS -> 1;
              default -> Double.NaN;
            };
        if (!Double.isNaN(term)) {
          sums[i] += term;
          counts[i]++;
        }
      }

      double ofMean = Double.isNaN(mean) ? 0 : own[MEAN + 1];
      covered +=
          (double) Micros.length(day.period())
              * (hasDegreeDays ? ofMean : (own[LOW + 1] + own[HIGH + 1]) / 2);
      isIncomplete |= Double.isNaN(input.plain == null ? least + greatest : mean);
      daysMicros += Micros.length(day.period());
      isDerived |= day.derived();
      sources |= day.timing()[0];
      first = Math.min(first, Math.min(day.first(), day.last()));
      last = Math.max(day.first(), day.last());
      start = Math.min(start, day.period().fromMicros());
      end = day.period().toMicros();
      if (hasRuns) {
        run.addAmount(day.period().fromMicros(), day.period().toMicros());
      }
    }

    private double complete(double[] day, int at) {
      return day[at + 1] >= input.request.dayCoverage() ? conversion.apply(day[at]) : Double.NaN;
    }

    private double value(int i) {
      Statistic statistic = statistics[i];
      if (hasDegreeDays && statistic.isParameter()) {
        double base = statistic.measure() == Measure.GDD ? growingBase : heatingBase;
        return statistic.name().endsWith(Statistic.CAP) ? cap : base;
      }
      return switch (statistic.measure()) {
        case MIN -> low;
        case MAX -> high;
        case MIN_TIME -> Double.isNaN(low) ? Double.NaN : (double) lowTime;
        case MAX_TIME -> Double.isNaN(high) ? Double.NaN : (double) highTime;
        case FIRST_TIME -> (double) first;
        case LAST_TIME -> (double) last;
        case RUN_START -> (double) run.start();
        case RUN_END -> (double) run.end();
        case MEAN, MEAN_MIN, MEAN_MAX -> sums[i] / counts[i];
        default -> counts[i] == 0 ? Double.NaN : sums[i];
      };
    }

    private boolean lacksDays(TimeRange closed) {
      return covered > 0 && daysMicros + Micros.DAY / 2 < periods.elapsed(closed, end, 0);
    }

    PeriodResult result() {
      var values = new double[sums.length];
      for (int i = 0; i < values.length; i++) {
        values[i] = Digits.round(value(i));
      }
      TimeRange closed = periods.closed(period, start, end);
      isIncomplete |= hasDegreeDays && lacksDays(closed);
      String basis = input.names(sources);
      return new PeriodResult(
          closed,
          values,
          Digits.share(covered / periods.elapsed(closed, end, 0)),
          marked(isDerived ? basis + " derived" : basis));
    }

    PeriodResult addedTo(PeriodResult plain) {
      isIncomplete |= lacksDays(plain.period());
      double[] values = plain.values();
      Arrays.setAll(
          values, i -> statistics[i].measure().isDegreeDays() ? Digits.round(value(i)) : values[i]);
      double coverage =
          isIncomplete && covered > 0
              ? Math.min(plain.coverage(), result().coverage())
              : plain.coverage();
      return new PeriodResult(plain.period(), values, coverage, marked(plain.basis()));
    }

    private String marked(String basis) {
      if (!isIncomplete && (sources & DailySummary.SPARSE) == 0) {
        return basis;
      }
      String sparse = (sources & DailySummary.SPARSE) == 0 ? "" : " sparse_samples";
      return (basis + sparse + (isIncomplete ? " incomplete" : "")).strip();
    }
  }
}
