package org.mesohub.statistics.series;

import org.mesohub.observation.Units;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.statistics.Measure;
import org.mesohub.statistics.StatisticsRequest;
import org.mesohub.statistics.Threshold;
import org.mesohub.statistics.time.Periods;

/** The statistics of one period that are computed from each day's minimum and maximum. */
final class DailyExtremes {
  private final Periods periods;
  private final Units.Conversion conversion;
  private final double heatingBase;
  private final double growingBase;
  private final double cap;
  private long dayEnd = Long.MIN_VALUE;
  private double min;
  private double max;
  private int days;
  private double minima;
  private double maxima;
  private double heating;
  private double cooling;
  private double growing;

  DailyExtremes(
      StatisticsRequest request, Periods periods, Units.Conversion conversion, String unit) {
    this.periods = periods;
    this.conversion = conversion;
    this.heatingBase = request.base(Measure.HDD).in(unit);
    this.growingBase = request.base(Measure.GDD).in(unit);
    Threshold limit = request.cap();
    this.cap = limit == null ? Double.NaN : limit.in(unit);
    if (cap <= growingBase) {
      throw new InvalidQueryException(
          "cap: must be above the base; write both with a unit, as in 50F and 86F");
    }
  }

  void add(long time, double value) {
    if (time >= dayEnd) {
      endDay();
      dayEnd = periods.day(time).toMicros();
      min = value;
      max = value;
    }
    min = Math.min(min, value);
    max = Math.max(max, value);
  }

  private void endDay() {
    if (dayEnd == Long.MIN_VALUE) {
      return;
    }
    dayEnd = Long.MIN_VALUE;
    double low = conversion.apply(min);
    double high = conversion.apply(max);
    days++;
    minima += low;
    maxima += high;
    heating += Math.max(0, heatingBase - (low + high) / 2);
    cooling += Math.max(0, (low + high) / 2 - heatingBase);
    growing += Math.max(0, (clamped(low) + clamped(high)) / 2 - growingBase);
  }

  /** The modified method limits both extremes to the range from base to cap. */
  private double clamped(double temperature) {
    return Double.isNaN(cap) ? temperature : Math.max(growingBase, Math.min(cap, temperature));
  }

  /** At the end of the period. */
  double value(Measure measure) {
    endDay();
    return switch (measure) {
      case MEAN_MIN -> minima / days;
      case MEAN_MAX -> maxima / days;
      case DAYS -> days;
      case HDD -> heating;
      case CDD -> cooling;
      case GDD -> growing;
      default -> throw new IllegalArgumentException(measure.name());
    };
  }

  void clear() {
    dayEnd = Long.MIN_VALUE;
    days = 0;
    minima = 0;
    maxima = 0;
    heating = 0;
    cooling = 0;
    growing = 0;
  }
}
