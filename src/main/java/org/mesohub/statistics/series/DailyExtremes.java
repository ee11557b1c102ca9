package org.mesohub.statistics.series;

import org.mesohub.observation.Units;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.statistics.DegreeDays;
import org.mesohub.statistics.Measure;
import org.mesohub.statistics.Statistic;
import org.mesohub.statistics.StatisticsRequest;
import org.mesohub.statistics.Threshold;
import org.mesohub.statistics.time.Periods;

/** The statistics of one period that are computed from each day's minimum and maximum. */
final class DailyExtremes {
  /** Which properties of a day a single report gives. A sample gives none. */
  record Single(boolean minimum, boolean maximum, boolean mean) {}

  private final Periods periods;
  private final Units.Conversion conversion;
  private final Single single;
  private final double heatingBase;
  private final double growingBase;
  private final double cap;

  private long dayEnd = Long.MIN_VALUE;
  private int reports;
  private double min;
  private double max;

  /** As reported; NaN if the day has none. */
  private double mean = Double.NaN;

  private int days;
  private int minimumDays;
  private int maximumDays;
  private int meanDays;
  private double minima;
  private double maxima;
  private double heating;
  private double cooling;
  private double growing;

  DailyExtremes(
      StatisticsRequest request,
      Periods periods,
      Units.Conversion conversion,
      String unit,
      Single single) {
    this.periods = periods;
    this.conversion = conversion;
    this.single = single;
    this.heatingBase = request.base(Measure.HDD).in(unit, DegreeDays.BASE_MAX);
    this.growingBase = request.base(Measure.GDD).in(unit, DegreeDays.BASE_MAX);
    Threshold limit = request.cap();
    this.cap = limit == null ? Double.NaN : limit.in(unit);
    if (cap <= growingBase) {
      throw new InvalidQueryException(
          "cap: must be above the base; write both with a unit, as in 50F and 86F");
    }
  }

  /** Makes the day of a time the open one, and returns its end. */
  long open(long time) {
    if (time >= dayEnd) {
      endDay();
      dayEnd = periods.day(time).toMicros();
      min = Double.NaN;
      max = Double.NaN;
    }
    return dayEnd;
  }

  /** The extremes of some reports of one day; either may be NaN. */
  void add(long time, double low, double high, int count) {
    open(time);
    reports += count;
    min = low < min || Double.isNaN(min) ? low : min;
    max = high > max || Double.isNaN(max) ? high : max;
  }

  /** A summary may lack any of its values, which are NaN. */
  void addSummary(long time, double low, double average, double high) {
    add(time, low, high, 1);
    mean = average;
  }

  private void endDay() {
    if (reports == 0) {
      return;
    }
    boolean several = reports > 1;
    reports = 0;
    dayEnd = Long.MIN_VALUE;
    double low = conversion.apply(min);
    double high = conversion.apply(max);
    double middle = Double.isNaN(mean) ? (low + high) / 2 : conversion.apply(mean);
    mean = Double.NaN;
    days++;
    if (!Double.isNaN(low) && (several || single.minimum)) {
      minimumDays++;
      minima += low;
    }
    if (!Double.isNaN(high) && (several || single.maximum)) {
      maximumDays++;
      maxima += high;
    }
    if (!Double.isNaN(middle) && (several || single.mean)) {
      meanDays++;
      heating += DegreeDays.below(heatingBase, middle);
      cooling += DegreeDays.above(heatingBase, Double.NaN, low, middle, high);
      growing += DegreeDays.above(growingBase, cap, low, middle, high);
    }
  }

  /** The base or the cap of degree days. */
  double parameter(Statistic statistic) {
    if (statistic.name().endsWith(Statistic.CAP)) {
      return cap;
    }
    return statistic.measure() == Measure.GDD ? growingBase : heatingBase;
  }

  /** At the end of the period. */
  double value(Measure measure) {
    endDay();
    if (measure.isDegreeDays() && meanDays == 0) {
      return Double.NaN;
    }
    return switch (measure) {
      case MEAN_MIN -> minima / minimumDays;
      case MEAN_MAX -> maxima / maximumDays;
      case DAYS -> days;
      case HDD -> heating;
      case CDD -> cooling;
      case GDD -> growing;
      default -> throw new IllegalArgumentException(measure.name());
    };
  }

  void clear() {
    dayEnd = Long.MIN_VALUE;
    reports = 0;
    mean = Double.NaN;
    days = 0;
    minimumDays = 0;
    maximumDays = 0;
    meanDays = 0;
    minima = 0;
    maxima = 0;
    heating = 0;
    cooling = 0;
    growing = 0;
  }
}
