package org.mesohub.weather.statistics.series;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The days of some periods, as positions in arrays of days. Each method is one loop over such an
 * array, skips its NaNs, and writes a result for each period.
 */
final class DayGroups {
  int size;

  /** By period, its first day and the one after its last. */
  private int[] from;

  private int[] to;

  /**
   * @param capacity the expected number of periods
   */
  DayGroups(int capacity) {
    from = new int[capacity];
    to = new int[capacity];
  }

  void add(int first, int end) {
    if (size == from.length) {
      from = Arrays.copyOf(from, 2 * size + 1);
      to = Arrays.copyOf(to, 2 * size + 1);
    }
    from[size] = first;
    to[size++] = end;
  }

  /** The mean of each period, or else its total; NaN without any term. */
  void sum(double[] terms, boolean averages, double[] out) {
    for (int period = 0; period < size; period++) {
      double sum = 0;
      int count = 0;
      for (int day = from[period]; day < to[period]; day++) {
        if (!Double.isNaN(terms[day])) {
          sum += terms[day];
          count++;
        }
      }
      out[period] = count == 0 ? Double.NaN : averages ? sum / count : sum;
    }
  }

  /**
   * The extreme of each period, or the first time at which it is reached.
   *
   * @param sign 1 for the highest value, -1 for the lowest
   * @param times by day; null for the values themselves
   */
  void extreme(double[] values, int sign, long @Nullable [] times, double[] out) {
    for (int period = 0; period < size; period++) {
      int best = from[period];
      for (int day = best + 1; day < to[period]; day++) {
        if (sign * values[day] > sign * values[best] || Double.isNaN(values[best])) {
          best = day;
        }
      }
      out[period] =
          times == null || Double.isNaN(values[best]) ? values[best] : (double) times[best];
    }
  }

  /** The number of days of each period. */
  void count(double[] out) {
    for (int period = 0; period < size; period++) {
      out[period] = to[period] - from[period];
    }
  }

  /** The first of two times a day in each period. */
  void earliest(long[] some, long[] others, double[] out) {
    for (int period = 0; period < size; period++) {
      long first = Long.MAX_VALUE;
      for (int day = from[period]; day < to[period]; day++) {
        first = Math.min(first, Math.min(some[day], others[day]));
      }
      out[period] = (double) first;
    }
  }

  /** The later of two times on the last day of each period. */
  void latest(long[] some, long[] others, double[] out) {
    for (int period = 0; period < size; period++) {
      out[period] = (double) Math.max(some[to[period] - 1], others[to[period] - 1]);
    }
  }

  /** The start, or else the end, of the {@link LongestRun} of each period's days. */
  void longestRun(long[] starts, long[] ends, boolean isStart, double[] out) {
    var run = new LongestRun();
    for (int period = 0; period < size; period++) {
      run.clear();
      for (int day = from[period]; day < to[period]; day++) {
        run.addAmount(starts[day], ends[day]);
      }
      out[period] = (double) (isStart ? run.start() : run.end());
    }
  }
}
