package org.mesohub.weather.statistics.series;

import org.mesohub.observation.Units;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.days.DayColumn;
import org.mesohub.weather.statistics.days.DayTable;
import org.mesohub.weather.statistics.time.Periods;

/** The days of one series in a period, and the means of their lowest and highest values. */
final class DailyExtremes {
  /** Which properties of a day a single report gives. A sample gives none. */
  record Single(boolean minimum, boolean maximum) {}

  private final Periods periods;
  private final Units.Conversion conversion;
  private final Single single;

  private long dayEnd = Long.MIN_VALUE;
  private int reports;
  private double min;
  private double max;

  private int days;
  private int minimumDays;
  private int maximumDays;

  private double minima;
  private double maxima;

  DailyExtremes(Periods periods, Units.Conversion conversion, Single single) {
    this.periods = periods;
    this.conversion = conversion;
    this.single = single;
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

  /** Adds the rows {@code from} to {@code to - 1} of finished days. */
  void add(DayTable table, int from, int to) {
    long[] instants = table.get(DayColumn.INSTANT);
    long[] lows = table.get(DayColumn.LOW);
    long[] highs = table.get(DayColumn.HIGH);
    long[] scales = table.get(DayColumn.SCALE);
    long[] counts = table.get(DayColumn.COUNT);
    for (int row = from; row < to; row++) {
      byte scale = (byte) scales[row];
      add(
          instants[row],
          Samples.toDouble(lows[row], scale),
          Samples.toDouble(highs[row], scale),
          (int) counts[row]);
    }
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
    days++;
    if (!Double.isNaN(low) && (several || single.minimum)) {
      minimumDays++;
      minima += low;
    }
    if (!Double.isNaN(high) && (several || single.maximum)) {
      maximumDays++;
      maxima += high;
    }
  }

  /** At the end of the period. */
  double value(Measure measure) {
    endDay();
    return switch (measure) {
      case MEAN_MIN -> minima / minimumDays;
      case MEAN_MAX -> maxima / maximumDays;
      case DAYS -> days;
      default -> throw new IllegalArgumentException(measure.name());
    };
  }

  void clear() {
    dayEnd = Long.MIN_VALUE;
    reports = 0;
    days = 0;
    minimumDays = 0;
    maximumDays = 0;
    minima = 0;
    maxima = 0;
  }
}
