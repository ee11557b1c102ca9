package org.mesohub.weather.check;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueRange;

/** The limits of one series by calendar month, from its daily extremes. */
final class MonthlyLimits {
  private static final int DAYS_MIN = 20;

  private final double marginMin;
  private int[] days = {};

  /** The minimum and the maximum of each day. */
  private float[] extremes = {};

  private int count;
  private long dayEnd = Long.MIN_VALUE;
  private TimeRange month = new TimeRange(0, 0);
  private @Nullable ValueRange limits;

  /**
   * @param marginMin NaN for a variable without this check
   */
  MonthlyLimits(double marginMin) {
    this.marginMin = marginMin;
  }

  boolean applies() {
    return !Double.isNaN(marginMin);
  }

  /** Adds a value that is later than all before it. */
  void add(long time, double value) {
    if (!applies()) {
      return;
    }
    if (time >= dayEnd) {
      if (count == days.length) {
        days = Arrays.copyOf(days, Math.max(8, 2 * count));
        extremes = Arrays.copyOf(extremes, 2 * days.length);
      }
      days[count] = Day.epochDayOf(time);
      dayEnd = (days[count] + 1L) * Day.MICROS;
      extremes[2 * count] = (float) value;
      extremes[2 * count++ + 1] = (float) value;
    } else if (value < extremes[2 * count - 2]) {
      extremes[2 * count - 2] = (float) value;
    } else if (value > extremes[2 * count - 1]) {
      extremes[2 * count - 1] = (float) value;
    }
  }

  /** The limits at a time, after the last {@link #add}; null with too little history. */
  @Nullable ValueRange limitsAt(long time) {
    if (!month.contains(time)) {
      YearMonth own = monthOf(time);
      month = range(own, own);
      int[] others = daysOf(own, false);
      limits = limits(others.length >= DAYS_MIN ? others : daysOf(own, true));
    }
    return limits;
  }

  static YearMonth monthOf(long time) {
    return YearMonth.from(LocalDate.ofEpochDay(Day.epochDayOf(time)));
  }

  static TimeRange range(YearMonth first, YearMonth last) {
    return new TimeRange(
        first.atDay(1).toEpochDay() * Day.MICROS,
        (last.atEndOfMonth().toEpochDay() + 1) * Day.MICROS);
  }

  /** The positions of the days of a calendar month in other years, and perhaps in its own. */
  private int[] daysOf(YearMonth own, boolean withOwnYear) {
    IntStream.Builder found = IntStream.builder();
    int firstYear = count == 0 ? Integer.MAX_VALUE : LocalDate.ofEpochDay(days[0]).getYear();
    int lastYear = count == 0 ? 0 : LocalDate.ofEpochDay(days[count - 1]).getYear();
    for (int year = firstYear; year <= lastYear; year++) {
      if (withOwnYear || year != own.getYear()) {
        YearMonth other = own.withYear(year);
        IntStream.range(position(other.atDay(1)), position(other.plusMonths(1).atDay(1)))
            .forEach(found);
      }
    }
    return found.build().toArray();
  }

  private int position(LocalDate date) {
    int at = Arrays.binarySearch(days, 0, count, (int) date.toEpochDay());
    return at >= 0 ? at : -at - 1;
  }

  private @Nullable ValueRange limits(int[] sample) {
    if (sample.length < DAYS_MIN) {
      return null;
    }
    int tail = sample.length / 10;
    double low = sorted(sample, 0)[tail];
    double high = sorted(sample, 1)[sample.length - 1 - tail];
    double margin = Math.max(marginMin, high - low);
    return new ValueRange(low - margin, high + margin);
  }

  private double[] sorted(int[] sample, int side) {
    return IntStream.of(sample).mapToDouble(day -> extremes[2 * day + side]).sorted().toArray();
  }
}
