package org.mesohub.weather.statistics.days;

import org.mesohub.observation.TimeRange;
import org.mesohub.weather.statistics.time.Micros;

/**
 * The rule by which a reported total or extreme counts for a period, beside the finer values of its
 * sensor.
 */
public enum Evidence {
  /** The report is the value of its interval. */
  PREVAILS,
  /** It is all that is known of some time, but part of its interval lies outside the period. */
  STANDS_IN,
  /** The finer values count alone. */
  YIELDS;

  /** An interval that crosses a bound by no more than this lies within it. */
  public static final long EDGE = 15 * Micros.MINUTE;

  /**
   * @param liesWithin whether the report's interval lies within the period
   * @param isCovered whether finer values cover the time in question
   * @param isExplained see {@link #explains}
   */
  public static Evidence of(boolean liesWithin, boolean isCovered, boolean isExplained) {
    if (isExplained || (isCovered && !liesWithin)) {
      return YIELDS;
    }
    return liesWithin ? PREVAILS : STANDS_IN;
  }

  /** Whether the interval from one time to another lies within a period. */
  public static boolean liesWithin(long start, long end, TimeRange period) {
    return start + EDGE >= period.fromMicros() && end - EDGE <= period.toMicros();
  }

  /**
   * Whether a report has the fault of some bad values within its interval. One that was corrected
   * since has another value. Minima are compared with their signs changed.
   *
   * @param good the total or the maximum of the other finer values
   * @param withBad the same with the bad values
   * @param rounding by how much reports of the same weather may differ
   * @param isWhole whether the finer values miss nothing, so that the report cannot exceed them
   */
  public static boolean explains(
      double good, double withBad, double reported, double rounding, boolean isWhole) {
    return withBad > good + rounding
        && reported >= withBad - rounding
        && (!isWhole || reported <= withBad + rounding);
  }
}
