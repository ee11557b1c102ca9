package org.mesohub.statistics.series;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.statistics.DegreeDays;
import org.mesohub.statistics.Measure;
import org.mesohub.statistics.Statistic;
import org.mesohub.statistics.StatisticsRequest;
import org.mesohub.statistics.Threshold;
import org.mesohub.statistics.series.DailySummary.Value;
import org.mesohub.statistics.time.Micros;
import org.mesohub.statistics.time.Periods;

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
  private final Map<Long, String> bases = new HashMap<>();
  private @Nullable Summary ahead;

  DayStatistics(DayInput input, Periods periods, String unit) {
    this.input = input;
    this.periods = periods;
    this.conversion =
        Units.conversion(input.unit, Units.convertible(input.unit, unit) ? unit : input.unit);
    this.heatingBase = input.request.base(Measure.HDD).in(unit, DegreeDays.BASE_MAX);
    this.growingBase = input.request.base(Measure.GDD).in(unit, DegreeDays.BASE_MAX);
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
        return ahead == null ? null : read(days, middle(ahead)).result();
      }
      PeriodResult next = plain.get();
      return next == null ? null : read(days, next.period().fromMicros()).addedTo(next);
    };
  }

  private void advance(Supplier<@Nullable Summary> days) {
    do {
      ahead = days.get();
    } while (ahead != null && !isRequested(ahead));
  }

  /** A day that the range cuts has its own row, but is in a longer period only with its middle. */
  private boolean isRequested(Summary day) {
    return periods.range().contains(middle(day))
        || (!periods.range().intersect(day.period()).isEmpty()
            && periods.at(middle(day)).equals(day.period()));
  }

  private static long middle(Summary day) {
    return Micros.anchor(day.period().fromMicros(), day.period().toMicros());
  }

  private Totals read(Supplier<@Nullable Summary> days, long time) {
    var totals = new Totals(periods.at(time));
    for (; ahead != null && middle(ahead) < totals.period.toMicros(); advance(days)) {
      if (totals.period.contains(middle(ahead))) {
        totals.add(ahead);
      }
    }
    return totals;
  }

  private final class Totals {
    private final TimeRange period;
    private final List<Statistic> statistics = input.request.computed();
    private final double[] sums = new double[statistics.size()];
    private final int[] counts = new int[statistics.size()];
    private final LongestRun run = new LongestRun();
    private Value low = Value.NONE;
    private Value high = Value.NONE;
    private long first = Long.MAX_VALUE;
    private long last;
    private TimeRange bounds = new TimeRange(Long.MAX_VALUE, Long.MAX_VALUE);
    private long sources;
    private double covered;
    private long daysMicros;
    private boolean isIncomplete;
    private boolean isDerived;

    Totals(TimeRange period) {
      this.period = period;
    }

    void add(Summary day) {
      double[] own = day.values();
      double lowest = conversion.apply(own[LOW]);
      double highest = conversion.apply(own[HIGH]);
      double least = complete(own, LOW);
      double greatest = complete(own, HIGH);
      double mean = complete(own, MEAN);
      boolean isPair = input.daily.hasBothExtremes();
      String element = input.daily.element();
      double min = isPair || element.equals("min") ? lowest : least;
      double max = isPair || element.equals("max") ? highest : greatest;
      low = low.with(new Value(min, day.first(), 0, 0), -1);
      high = high.with(new Value(max, day.last(), 0, 0), 1);
      for (int i = 0; i < sums.length; i++) {
        double term =
            switch (statistics.get(i).measure()) {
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
      boolean needsMean = input.request.has(Measure::isDegreeDays);
      double ofMean = Double.isNaN(mean) ? 0 : own[MEAN + 1];
      covered +=
          (double) Micros.length(day.period())
              * (needsMean ? ofMean : (own[LOW + 1] + own[HIGH + 1]) / 2);
      isIncomplete |= Double.isNaN(input.plain == null ? least + greatest : mean);
      daysMicros += Micros.length(day.period());
      isDerived |= day.derived();
      sources |= day.timing()[0];
      first = Math.min(first, Math.min(day.first(), day.last()));
      last = Math.max(day.first(), day.last());
      bounds =
          new TimeRange(
              Math.min(bounds.fromMicros(), day.period().fromMicros()), day.period().toMicros());
      run.addAmount(day.period().fromMicros(), day.period().toMicros());
    }

    private double complete(double[] day, int at) {
      return day[at + 1] >= input.request.dayCoverage() ? conversion.apply(day[at]) : Double.NaN;
    }

    private double value(int i) {
      Statistic statistic = statistics.get(i);
      if (statistic.isParameter()) {
        double base = statistic.measure() == Measure.GDD ? growingBase : heatingBase;
        return statistic.name().endsWith(Statistic.CAP) ? cap : base;
      }
      return switch (statistic.measure()) {
        case MIN -> low.number();
        case MAX -> high.number();
        case MIN_TIME -> low.isKnown() ? (double) low.time() : Double.NaN;
        case MAX_TIME -> high.isKnown() ? (double) high.time() : Double.NaN;
        case FIRST_TIME -> (double) first;
        case LAST_TIME -> (double) last;
        case RUN_START -> (double) run.start();
        case RUN_END -> (double) run.end();
        case MEAN, MEAN_MIN, MEAN_MAX -> sums[i] / counts[i];
        default -> counts[i] == 0 ? Double.NaN : sums[i];
      };
    }

    private boolean lacksDays(TimeRange closed) {
      return covered > 0
          && daysMicros + Micros.DAY / 2 < periods.elapsed(closed, bounds.toMicros(), 0);
    }

    PeriodResult result() {
      var values = new double[sums.length];
      Arrays.setAll(values, i -> Digits.round(value(i)));
      TimeRange closed = periods.closed(period, bounds.fromMicros(), bounds.toMicros());
      isIncomplete |= input.request.has(Measure::isDegreeDays) && lacksDays(closed);
      String basis = bases.computeIfAbsent(sources, input::names);
      return new PeriodResult(
          closed,
          values,
          Digits.share(covered / periods.elapsed(closed, bounds.toMicros(), 0)),
          marked(isDerived ? basis + " derived" : basis));
    }

    PeriodResult addedTo(PeriodResult plain) {
      isIncomplete |= lacksDays(plain.period());
      double[] values = plain.values();
      Arrays.setAll(
          values,
          i -> statistics.get(i).measure().isDegreeDays() ? Digits.round(value(i)) : values[i]);
      double coverage =
          isIncomplete && covered > 0
              ? Math.min(plain.coverage(), result().coverage())
              : plain.coverage();
      return new PeriodResult(plain.period(), values, coverage, marked(plain.basis()));
    }

    private String marked(String basis) {
      String sparse = (sources & DailySummary.SPARSE) == 0 ? "" : " sparse_samples";
      return (basis + sparse + (isIncomplete ? " incomplete" : "")).strip();
    }
  }
}
