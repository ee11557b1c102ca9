package org.mesohub.weather.statistics.series;

import org.mesohub.weather.statistics.time.Micros;

/**
 * The run of consecutive reports of a period that has the most of them; the first of equal ones.
 */
final class LongestRun {
  private long start;
  private long end;
  private long count;

  /** Between the last two samples; 0 before the second. */
  private long step;

  private long longestStart;
  private long longestEnd;
  private long longestCount;

  /** An amount continues a run if it begins where the previous one ended. */
  void addAmount(long from, long to) {
    if (count == 0 || from - end > Micros.MINUTE) {
      start = from;
      count = 0;
    }
    extend(to);
  }

  /** A sample continues a run if its step is within a factor of 1.5 of the previous step. */
  void addSample(long time) {
    long gap = count == 0 ? 0 : time - end;
    if (count == 0) {
      start = time;
    } else if (2 * Math.max(gap, step) > 3 * Math.min(gap, step)) {
      start = end;
      count = 1;
    }
    step = gap;
    extend(time);
  }

  private void extend(long to) {
    end = to;
    if (++count > longestCount) {
      longestStart = start;
      longestEnd = end;
      longestCount = count;
    }
  }

  long start() {
    return longestStart;
  }

  long end() {
    return longestEnd;
  }

  void clear() {
    count = 0;
    longestCount = 0;
  }
}
