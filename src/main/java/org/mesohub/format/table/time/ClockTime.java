package org.mesohub.format.table.time;

import java.time.LocalDate;
import java.time.Month;
import java.time.Year;
import org.mesohub.observation.Day;
import org.mesohub.observation.Timestamps;

/** A parsed timestamp: what the clock showed, and its offset if the text has one. Reused. */
public final class ClockTime {
  /** Value of {@link #offsetSeconds} for a local time. */
  public static final int NO_OFFSET = Integer.MIN_VALUE;

  static final long SECOND = 1_000_000L;
  static final long MINUTE = 60 * SECOND;

  /** The date and time as if they were UTC, microseconds since 1970. */
  public long shownMicros;

  public int offsetSeconds;

  /** Whether the century was assumed. */
  public boolean hasShortYear;

  /** Whether the text has the hour 24, and so names the date that ends at this time. */
  public boolean hasHour24;

  /** The start of a day, or {@link Timestamps#INVALID}. */
  public static long date(long year, long month, long day) {
    boolean valid =
        year >= 1
            && year <= 9999
            && month >= 1
            && month <= 12
            && day >= 1
            && day <= Month.of((int) month).length(Year.isLeap(year));
    return valid
        ? LocalDate.of((int) year, (int) month, (int) day).toEpochDay() * Day.MICROS
        : Timestamps.INVALID;
  }

  /** Microseconds since midnight, or -1. 24:00 is the midnight that ends the day. */
  static long clock(long hour, long minute, long second, long micros) {
    if ((hour | minute | second | micros) < 0 || hour > 24 || minute > 59 || second > 59) {
      return -1;
    }
    long sinceMidnight = ((hour * 60 + minute) * 60 + second) * SECOND + micros;
    return sinceMidnight > Day.MICROS ? -1 : sinceMidnight;
  }

  /** The latest year with these last two digits that is not after {@code yearMax}. */
  static int fullYear(int twoDigits, int yearMax) {
    return yearMax - Math.floorMod(yearMax - twoDigits, 100);
  }
}
