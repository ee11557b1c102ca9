package org.mesohub.weather.statistics.precipitation;

import org.mesohub.weather.statistics.time.Micros;

/**
 * The minute of a station's routine reports: among its most frequent minutes, that after which its
 * hourly amount falls, else the last in the hour.
 */
final class RoutineMinute {
  static final int BYTES = 300;

  /** Routine reports are made from this minute on, where a station has several an hour. */
  private static final int USUAL = 45;

  private static final double FREQUENT = 0.6;
  private static final int CERTAIN = 4;

  /** Regular METARs in an hour. */
  private static final int AIRPORT_REPORTS_MAX = 3;

  /** The bits of the minutes 51 to 59. */
  private static final long BEFORE_THE_HOUR = (1L << 60) - (1L << 51);

  /** Reports by minute from 1 to 60; earlier days count less. */
  private final float[] weights = new float[61];

  /** A bit for each minute that has a weight. */
  private long weighted;

  private int minute = 60;
  private boolean restarts;
  private boolean single;

  /** Takes at least one report. */
  void learn(ReportQueue reports) {
    decay();
    int falls = 0;
    for (int i = 0, from = 0; i < reports.size(); i++) {
      if (i + 1 == reports.size() || reports.time(i + 1) - reports.time(i) != Micros.HOUR) {
        count(reports.time(i), i + 1 - from);
        from = i + 1;
      }
      falls += falls(reports, i) ? 1 : 0;
    }
    long candidates = candidates();
    single = Long.bitCount(candidates) == 1;
    int fewest = Integer.MAX_VALUE;
    for (long rest = candidates; rest != 0; rest ^= Long.highestOneBit(rest)) {
      int candidate = last(rest);
      int inside = falls == 0 ? 0 : fallsInsideCycles(reports, candidate);
      if (inside < fewest && (candidate >= USUAL || last(candidates) < USUAL)) {
        fewest = inside;
        minute = candidate;
      }
    }
    // A total that restarts falls after a wet hour, if it is reported often enough.
    boolean rolls = falls == 0 && Long.bitCount(candidates) > AIRPORT_REPORTS_MAX;
    restarts = !rolls && (3 * fewest <= falls || (single && fewest == 1));
    minute = restarts ? minute : last(candidates);
  }

  /** Counts whole days of hourly reports at the minute of a time. {@link #learn} must follow. */
  void learnDays(long time, int days) {
    for (int day = 0; day < days; day++) {
      decay();
      count(time, 24);
    }
  }

  private void decay() {
    for (long rest = weighted; rest != 0; rest &= rest - 1) {
      int m = Long.numberOfTrailingZeros(rest);
      weighted &= weights[m] < 0.1f ? ~(1L << m) : -1;
      weights[m] = weights[m] < 0.1f ? 0 : weights[m] / 4;
    }
  }

  private void count(long time, int reports) {
    int m = 1 + Math.floorMod(Math.floorDiv(time, Micros.MINUTE) - 1, 60);
    weighted |= 1L << m;
    weights[m] += (float) reports;
  }

  /** A bit for each minute. */
  private long candidates() {
    float most = 0;
    for (long rest = weighted; rest != 0; rest &= rest - 1) {
      most = Math.max(most, weights[Long.numberOfTrailingZeros(rest)]);
    }
    long candidates = 0;
    for (long rest = weighted; rest != 0; rest &= rest - 1) {
      if (weights[Long.numberOfTrailingZeros(rest)] >= FREQUENT * most) {
        candidates |= Long.lowestOneBit(rest);
      }
    }
    // In a few hours, two special reports at one minute prove nothing.
    return most < CERTAIN && last(candidates) < USUAL
        ? candidates | (weighted & BEFORE_THE_HOUR)
        : candidates;
  }

  private static int last(long minutes) {
    return Long.SIZE - 1 - Long.numberOfLeadingZeros(minutes);
  }

  private static boolean falls(ReportQueue reports, int i) {
    return i > 0 && reports.value(i) < reports.value(i - 1);
  }

  private static int fallsInsideCycles(ReportQueue reports, int minute) {
    int count = 0;
    for (int i = 1; i < reports.size(); i++) {
      count +=
          falls(reports, i) && due(reports.time(i), minute) == due(reports.time(i - 1), minute)
              ? 1
              : 0;
    }
    return count;
  }

  /** The time of the routine report that ends the cycle of a report; seconds do not count. */
  long due(long time) {
    return due(time, minute);
  }

  private static long due(long time, int minute) {
    long whole = time - Math.floorMod(time, Micros.MINUTE);
    return whole + Math.floorMod(minute * Micros.MINUTE - whole, Micros.HOUR);
  }

  /** Whether amounts restart after the routine report, as far as the reports show. */
  boolean restarts() {
    return restarts;
  }

  /** Whether there is one regular report an hour, so that all others are special reports. */
  boolean hasSpecials() {
    return restarts && single;
  }
}
