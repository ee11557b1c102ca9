package org.mesohub.statistics.precipitation;

import org.mesohub.observation.Day;

/** The highest readings of the last three UTC days; negative infinity for a day without any. */
final class RecentHighs {
  private static final double NONE = Double.NEGATIVE_INFINITY;

  private long day = Integer.MIN_VALUE;
  private double today = NONE;
  private double yesterday = NONE;
  private double oldest = NONE;

  /** Times must ascend. */
  void add(long time, double value) {
    for (long passed = Math.min(3, Day.epochDayOf(time) - day); passed > 0; passed--) {
      oldest = yesterday;
      yesterday = today;
      today = NONE;
    }
    day = Day.epochDayOf(time);
    today = Math.max(today, value);
  }

  double highest() {
    return Math.max(today, Math.max(yesterday, oldest));
  }

  /** That of the first of the days. */
  double oldest() {
    return oldest;
  }
}
