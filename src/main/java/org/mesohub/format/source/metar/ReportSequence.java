package org.mesohub.format.source.metar;

import java.util.Arrays;
import java.util.List;
import org.mesohub.observation.Timestamps;

/**
 * Reports in input order, with the month of each relative to the first: the month changes where the
 * day of the month wraps around. The order may be oldest first or newest first.
 */
final class ReportSequence {
  private static final int DAY_MINUTES = 24 * 60;

  /** A report may be this much out of order, as late ones and corrections are. */
  private static final int DISORDER_MINUTES = 2 * DAY_MINUTES;

  /** Steps up to this length are taken to stay within a month when the order is determined. */
  private static final int STEP_MINUTES_MAX = 15 * DAY_MINUTES;

  /**
   * The month that steps are measured in; shorter ones make a step across their end look longer.
   */
  private static final int MONTH_MINUTES = 31 * DAY_MINUTES;

  private final List<CodedReport> reports;
  private final int[] months;
  private final boolean ordered;

  ReportSequence(List<CodedReport> reports) {
    this.reports = reports;
    this.months = new int[reports.size()];
    var stray = new boolean[months.length];
    int forwards = 0;
    int backwards = 0;
    int leapsForwards = 0;
    int leapsBackwards = 0;
    for (int i = 1, previous = 0; i < months.length; i++) {
      // A mistyped day must not move the reports after it into another month.
      stray[i] = i + 1 < months.length && !isNear(previous, i) && isNear(previous, i + 1);
      int step = step(previous, i);
      if (!stray[i] && Math.abs(step) <= STEP_MINUTES_MAX) {
        forwards += step > 0 ? 1 : 0;
        backwards += step < 0 ? 1 : 0;
        leapsForwards += step > DISORDER_MINUTES ? 1 : 0;
        leapsBackwards += step < -DISORDER_MINUTES ? 1 : 0;
      }
      previous = stray[i] ? previous : i;
    }
    int direction = backwards > forwards ? -1 : 1;
    this.ordered = (direction > 0 ? leapsBackwards : leapsForwards) == 0;
    for (int i = 1, previous = 0; i < months.length; i++) {
      int step = direction * step(previous, i);
      int wraps;
      if (stray[i]) {
        wraps = 0;
      } else if (step < -DISORDER_MINUTES) {
        wraps = 1;
      } else {
        wraps = step >= MONTH_MINUTES - DISORDER_MINUTES - DAY_MINUTES ? -1 : 0;
      }
      months[i] = months[previous] + direction * wraps;
      previous = stray[i] ? previous : i;
    }
  }

  private int step(int from, int to) {
    return reports.get(to).minuteOfMonth() - reports.get(from).minuteOfMonth();
  }

  private boolean isNear(int a, int b) {
    return Math.abs(step(a, b)) <= DISORDER_MINUTES;
  }

  /** Whether the reports keep one direction, so that their relative months mean anything. */
  boolean isOrdered() {
    return ordered;
  }

  /** Number of month boundaries between the earliest and the latest report. */
  int monthsCrossed() {
    var range = Arrays.stream(months).summaryStatistics();
    return months.length == 0 ? 0 : range.getMax() - range.getMin();
  }

  /**
   * The times if the first report is in a given month; {@link Timestamps#INVALID} for those whose
   * month then lacks their day.
   */
  long[] times(int firstMonth) {
    var times = new long[months.length];
    for (int i = 0; i < times.length; i++) {
      times[i] = Months.time(firstMonth + months[i], reports.get(i));
    }
    return times;
  }

  /** The times if all reports are in one month, whatever their order. */
  long[] timesInOneMonth(int month) {
    return reports.stream().mapToLong(report -> Months.time(month, report)).toArray();
  }
}
