package org.mesohub.format.source.metar;

import java.time.LocalDate;
import org.mesohub.observation.Day;
import org.mesohub.observation.Timestamps;

/** Calendar arithmetic on months, which are numbered from January of the year 0. */
final class Months {
  static final long MINUTE_MICROS = 60_000_000L;

  private Months() {}

  static int of(long micros) {
    LocalDate date = LocalDate.ofEpochDay(Day.epochDayOf(micros));
    return date.getYear() * 12 + date.getMonthValue() - 1;
  }

  static long start(int month) {
    return LocalDate.of(Math.floorDiv(month, 12), Math.floorMod(month, 12) + 1, 1).toEpochDay()
        * Day.MICROS;
  }

  /** The time of a report in a month, or {@link Timestamps#INVALID} if that lacks its day. */
  static long time(int month, CodedReport report) {
    long time = start(month) + report.minuteOfMonth() * MINUTE_MICROS;
    return report.day() <= 28 || time < start(month + 1) ? time : Timestamps.INVALID;
  }

  /** The time of a report that is nearest to an instant and not after a limit. */
  static long nearest(CodedReport report, long micros, long limit) {
    int month = of(Math.min(micros, limit));
    long best = Timestamps.INVALID;
    for (int other = month - 2; other <= month + 1; other++) {
      long time = time(other, report);
      if (time != Timestamps.INVALID
          && time <= limit
          && (best == Timestamps.INVALID || Math.abs(time - micros) < Math.abs(best - micros))) {
        best = time;
      }
    }
    return best;
  }
}
