package org.mesohub.weather.statistics.series;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.weather.statistics.DegreeDays;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.Threshold;
import org.mesohub.weather.statistics.days.DayColumn;
import org.mesohub.weather.statistics.days.DayTable;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/** The statistics of periods of daily summaries. An incomplete day counts only for extremes. */
final class DayStatistics {
  /** The columns of one element of the days. */
  private record Element(DayColumn number, DayColumn time, DayColumn coverage) {}

  private static final Element MEAN =
      new Element(DayColumn.MEAN, DayColumn.MEAN_TIME, DayColumn.MEAN_COVERAGE);

  /** The mean of some days' values. */
  private static final class Terms {
    double sum;
    int count;

    void add(double term) {
      if (!Double.isNaN(term)) {
        sum += term;
        count++;
      }
    }

    double total() {
      return count == 0 ? Double.NaN : sum;
    }
  }

  private final DayInput input;
  private final Periods periods;
  private final String unit;
  private final Supplier<DayLog.@Nullable Part> parts;
  private final double heatingBase;
  private final double growingBase;
  private final double cap;
  private final Statistic[] statistics;
  private final boolean hasBoth;
  private final boolean hasDegreeDays;
  private final boolean needsTimes;
  private final boolean needsWholeDays;
  private final @Nullable LongestRun run;
  private final Element lows;
  private final Element highs;

  /** Whether the low, or the high, of an incomplete day counts. */
  private final boolean isLow;

  private final boolean isHigh;

  /** The coverage from which a day is complete, as the table has it. */
  private final long needed;

  /** The part with the next day, and that day's row; null after the last day. */
  private DayLog.@Nullable Part part;

  private int row;
  private Units.Conversion conversion;

  DayStatistics(
      DayInput input, Periods periods, String unit, Supplier<DayLog.@Nullable Part> parts) {
    StatisticsRequest request = input.request;
    this.hasBoth = input.daily.hasBothExtremes();
    this.input = input;
    this.periods = periods;
    this.unit = Units.convertible(input.unit, unit) ? unit : input.unit;
    this.parts = parts;
    this.statistics = request.computed().toArray(Statistic[]::new);
    this.hasDegreeDays = request.has(Measure::isDegreeDays);
    this.needsWholeDays = request.has(one -> one == Measure.MEAN || one.isDaily());
    this.needsTimes = request.computes(Measure::isTime);
    this.run = request.has(Measure::isRun) ? new LongestRun() : null;
    this.lows =
        hasBoth ? new Element(DayColumn.LOW, DayColumn.LOW_TIME, DayColumn.LOW_COVERAGE) : MEAN;
    this.highs =
        hasBoth ? new Element(DayColumn.HIGH, DayColumn.HIGH_TIME, DayColumn.HIGH_COVERAGE) : MEAN;
    this.isLow = hasBoth || input.daily.element().equals("min");
    this.isHigh = hasBoth || input.daily.element().equals("max");
    this.needed = (long) Math.ceil(request.dayCoverage() * SummaryDays.WHOLE - 1e-6);
    this.conversion = Units.conversion(this.unit, this.unit);
    this.heatingBase = request.base(Measure.HDD, unit).in(unit, DegreeDays.BASE_MAX);
    this.growingBase = request.base(Measure.GDD, unit).in(unit, DegreeDays.BASE_MAX);
    Threshold limit = request.cap();
    this.cap = limit == null ? Double.NaN : limit.in(unit);
    StatisticsRequest.refuse(
        cap <= growingBase,
        "cap: must be above the base; write both with a unit, as in 50F and 86F");
    nextPart();
  }

  private void nextPart() {
    do {
      part = parts.get();
    } while (part != null && part.from() >= part.to());
    if (part != null) {
      row = part.from();
      conversion = Units.conversion(part.unit(), unit);
    }
  }

  /** The result of the next period with days; null after the last. */
  @Nullable PeriodResult next() {
    Totals totals = nextTotals();
    return totals == null ? null : totals.result();
  }

  /** As {@link #next}, of the periods in which some day has a reported extreme. */
  @Nullable PeriodResult nextReported() {

    Totals totals;
    do {
      totals = nextTotals();
    } while (totals != null && (totals.sources & input.reporting) == 0);
    return totals == null ? null : totals.result();
  }

  /** Gives its degree days to the next result of another series. */
  PeriodResult withDegreeDays(PeriodResult plain) {
    return read(periods.at(plain.period().fromMicros())).addedTo(plain);
  }

  private @Nullable Totals nextTotals() {
    return part == null ? null : read(periods.at(part.table().get(DayColumn.INSTANT)[row]));
  }

  /** Adds up the days of a period, and passes over earlier ones. */
  private Totals read(TimeRange period) {
    var totals = new Totals(period);
    for (DayLog.Part days = part; days != null; days = part) {
      long[] instants = days.table().get(DayColumn.INSTANT);
      int from = RunBounds.after(instants, row, days.to(), period.fromMicros() - 1);
      row = RunBounds.after(instants, from, days.to(), period.toMicros() - 1);
      totals.add(days, from, row);
      if (row < days.to()) {
        break;
      }
      nextPart();
    }
    return totals;
  }

  private final class Totals {
    private final TimeRange period;
    private final Terms means = new Terms();
    private final Terms minima = new Terms();
    private final Terms maxima = new Terms();
    private final Terms heating = new Terms();
    private final Terms cooling = new Terms();
    private final Terms growing = new Terms();
    private int days;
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

    /** Whether some day lacks an extreme, or its mean. */
    private boolean lacksExtreme;

    private boolean lacksMean;

    Totals(TimeRange period) {
      this.period = period;
      if (run != null) {
        run.clear();
      }
    }

    void add(DayLog.Part of, int from, int to) {
      DayTable table = of.table();
      long[] instants = table.get(DayColumn.INSTANT);
      long[] starts = table.get(DayColumn.FIRST);
      long[] ends = table.get(DayColumn.LAST);
      long[] lowCells = table.get(lows.number);
      long[] highCells = table.get(highs.number);
      long[] meanCells = table.get(MEAN.number);
      long[] lowCoverages = table.get(lows.coverage);
      long[] highCoverages = table.get(highs.coverage);
      long[] meanCoverages = table.get(MEAN.coverage);
      long[] used = table.get(DayColumn.SOURCES);
      long[] lowTimes = needsTimes ? table.get(lows.time) : instants;
      long[] highTimes = needsTimes ? table.get(highs.time) : instants;
      long own = 0;
      for (int day = from; day < to; day++) {
        double middle = conversion.apply(DayTable.number(meanCells[day]));
        double lowest = hasBoth ? conversion.apply(DayTable.number(lowCells[day])) : middle;
        double highest = hasBoth ? conversion.apply(DayTable.number(highCells[day])) : middle;
        double least = lowCoverages[day] >= needed ? lowest : Double.NaN;
        double greatest = highCoverages[day] >= needed ? highest : Double.NaN;
        double mean = meanCoverages[day] >= needed ? middle : Double.NaN;
        addExtremes(
            instants[day] + lowTimes[day],
            isLow ? lowest : least,
            instants[day] + highTimes[day],
            isHigh ? highest : greatest);
        means.add(mean);
        minima.add(least);
        maxima.add(greatest);
        if (hasDegreeDays) {
          heating.add(DegreeDays.below(heatingBase, mean));
          cooling.add(DegreeDays.above(heatingBase, Double.NaN, least, mean, greatest));
          growing.add(DegreeDays.above(growingBase, cap, lowest, mean, highest));
        }
        long length = ends[day] - starts[day];
        long ofMean = Double.isNaN(mean) ? 0 : 2 * meanCoverages[day];
        covered +=
            (double) length
                * (double) (hasDegreeDays ? ofMean : lowCoverages[day] + highCoverages[day]);
        daysMicros += length;
        own |= used[day];
        start = Math.min(start, instants[day] + starts[day]);
        end = instants[day] + ends[day];
        lacksMean |= Double.isNaN(mean);
        if (Double.isNaN(least + greatest)) {
          lacksExtreme |=
              Double.isNaN(lowest + highest)
                  || !coversPart(end - length, Math.min(lowCoverages[day], highCoverages[day]));
        }
        if (run != null) {
          run.addAmount(end - length, end);
        }
      }
      days += to - from;
      sources |= of.requested(own);
    }

    /** Whether a coverage is complete for the requested part of a day, and only extremes count. */
    private boolean coversPart(long dayStart, long coverage) {
      TimeRange day = periods.day(dayStart);
      double share = (double) Micros.length(day.intersect(periods.range())) / Micros.length(day);
      return share < 1 && coverage >= needed * share && !needsWholeDays;
    }

    /** The times mean nothing unless they are needed. */
    private void addExtremes(long atLow, double min, long atHigh, double max) {
      if (Double.isNaN(low) || min < low) {
        low = min;
        lowTime = atLow;
      }
      if (Double.isNaN(high) || max > high) {
        high = max;
        highTime = atHigh;
      }
      first = Math.min(first, Math.min(atLow, atHigh));
      last = Math.max(atLow, atHigh);
    }

    private double value(Statistic statistic) {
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
        case RUN_START -> (double) Objects.requireNonNull(run).start();
        case RUN_END -> (double) Objects.requireNonNull(run).end();
        case MEAN -> means.sum / means.count;
        case MEAN_MIN -> minima.sum / minima.count;
        case MEAN_MAX -> maxima.sum / maxima.count;
        case HDD -> heating.total();
        case CDD -> cooling.total();
        case GDD -> growing.total();
        case COUNT, DAYS -> days;
        default -> Double.NaN;
      };
    }

    private boolean lacksDays(TimeRange closed) {
      return covered > 0 && daysMicros + Micros.DAY / 2 < periods.elapsed(closed, end, 0);
    }

    private double coverage(TimeRange closed) {
      return Digits.share(covered / (2 * SummaryDays.WHOLE) / periods.elapsed(closed, end, 0));
    }

    PeriodResult result() {
      var values = new double[statistics.length];
      for (int i = 0; i < values.length; i++) {
        values[i] = Digits.round(value(statistics[i]));
      }
      TimeRange closed = periods.closed(period, start, end);
      String names = input.names(sources);
      String basis = (sources & SummaryDays.DERIVED) == 0 ? names : names + " derived";
      return new PeriodResult(
          closed,
          values,
          coverage(closed),
          marked(basis, lacksExtreme || (hasDegreeDays && lacksDays(closed))));
    }

    PeriodResult addedTo(PeriodResult plain) {
      boolean isIncomplete = lacksMean || lacksDays(plain.period());
      double[] values = plain.values();
      Arrays.setAll(
          values,
          i ->
              statistics[i].measure().isDegreeDays()
                  ? Digits.round(value(statistics[i]))
                  : values[i]);
      double coverage =
          isIncomplete && covered > 0
              ? Math.min(plain.coverage(), coverage(periods.closed(period, start, end)))
              : plain.coverage();
      return new PeriodResult(
          plain.period(), values, coverage, marked(plain.basis(), isIncomplete));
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
