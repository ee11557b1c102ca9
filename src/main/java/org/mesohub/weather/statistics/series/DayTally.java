package org.mesohub.weather.statistics.series;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.scan.aggregate.WeightedMean;
import org.mesohub.storage.scan.derived.HeldMean;
import org.mesohub.weather.statistics.time.Gaps;
import org.mesohub.weather.statistics.time.Micros;

/** The values of one column on one day. A sign is 1 for the high and -1 for the low. */
final class DayTally {
  private static final int HOURS_MAX = 25;

  int count;

  long first;
  long last;

  /** Whether some value is not at the time of a daily table's row. */
  boolean hasClockTimes;

  /** Of the value of a whole day: whether its interval is another one than the day's. */
  boolean isOfOtherHours;

  /** Of the extreme of a whole day: its reported time. */
  long occurred = ExtremeTimes.NONE;

  /** Null unless its values hold. */
  @Nullable HeldMean held;

  private final long dayStart;
  private final Gaps gaps = new Gaps();
  private final WeightedMean weights = new WeightedMean();
  private long @Nullable [] drained;

  /** The last gaps, which are equal and not yet in {@link #gaps}. */
  private long step;

  private int steps;

  /** The negated low and the high of the day, and then of each hour if they are needed. */
  private final double[] peaks;

  private final long[] peakTimes = new long[2];

  DayTally(long dayStart, boolean byHour) {
    this.dayStart = dayStart;
    this.peaks = new double[byHour ? 2 + 2 * HOURS_MAX : 2];
    Arrays.fill(peaks, Double.NEGATIVE_INFINITY);
  }

  void add(long time, double value) {
    add(time, value, time);
  }

  /**
   * @param occurred the time of the value as an extreme
   */
  void add(long time, double value, long occurred) {
    if (count++ == 0) {
      first = time;
    } else {
      if (time - last != step) {
        endSteps();
        step = time - last;
      }
      steps++;
    }
    last = time;
    weights.weigh(time, value);
    addPeak(0, time, occurred, -value);
    addPeak(1, time, occurred, value);
  }

  private void addPeak(int side, long time, long occurred, double signed) {
    if (signed > peaks[side]) {
      peaks[side] = signed;
      peakTimes[side] = occurred;
    }
    if (peaks.length > 2) {
      int at = hour(time) + side;
      peaks[at] = Math.max(peaks[at], signed);
    }
  }

  private void endSteps() {
    if (steps > 0) {
      gaps.add(step, steps);
      steps = 0;
    }
  }

  private long[] pairs() {
    if (drained == null) {
      endSteps();
      drained = gaps.drain();
    }
    return drained;
  }

  /** The gaps between its values, once it has all of them. Not to be changed. */
  Gaps gaps() {
    return new Gaps(pairs());
  }

  private int hour(long time) {
    return 2 + 2 * (int) Math.max(0, Math.min(HOURS_MAX - 1, (time - dayStart) / Micros.HOUR));
  }

  /** The mean, weighted by time, for the sign 0. */
  double value(int sign) {
    if (sign != 0) {
      return sign * peaks[Math.max(0, sign)];
    }
    return held == null ? weights.mean() : held.mean();
  }

  long time(int sign) {
    return sign == 0 ? last : peakTimes[Math.max(0, sign)];
  }

  /** The extreme of the hours between two times, times its sign; negative infinity without one. */
  double peak(int sign, long from, long to) {
    double peak = Double.NEGATIVE_INFINITY;
    for (int at = hour(from); at <= hour(to) && at < peaks.length; at += 2) {
      peak = Math.max(peak, peaks[at + Math.max(0, sign)]);
    }
    return peak;
  }

  /** The gaps within and between consecutive tallies, which have all their values. */
  static Gaps gaps(List<DayTally> days) {
    var all = new Gaps();
    DayTally before = null;
    for (DayTally day : days) {
      long[] pairs = day.pairs();
      for (int at = 0; at < pairs.length; at += 2) {
        all.add(pairs[at], pairs[at + 1]);
      }
      if (before != null) {
        all.add(day.first - before.last, 1);
      }
      before = day;
    }
    return all;
  }
}
