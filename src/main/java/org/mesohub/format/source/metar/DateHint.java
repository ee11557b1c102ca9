package org.mesohub.format.source.metar;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.SourceHints;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;

/**
 * The period that the reports of an input are expected in: a day, a month or a range of days.
 *
 * @param from its first instant
 * @param to its last instant
 * @param center the instant that a single report is expected near
 */
record DateHint(Basis basis, long from, long to, long center) {
  enum Basis {
    OPTION("--date"),
    NAME("the file name"),
    ARRIVAL("today's date");

    final String label;

    Basis(String label) {
      this.label = label;
    }
  }

  private static final String YEAR_MONTH = "(?<![0-9])((?:19|20)[0-9]{2})[-_.]?(0[1-9]|1[0-2])";

  /** 20190701, 2019-07-01_12, 20190701T1200; a year after the day begins a second date. */
  private static final Pattern DAY =
      Pattern.compile(
          YEAR_MONTH
              + "[-_.]?([0-3][0-9])(?:[-_.T]?(?!(?:19|20)[0-9]{2}[-_.][01][0-9][-_.][0-3][0-9])"
              + "([01][0-9]|2[0-3])(?:[0-5][0-9]){0,2})?(?![0-9])");

  private static final Pattern MONTH = Pattern.compile(YEAR_MONTH + "(?![0-9])");

  /** WMO's file names end in a free part, often a serial number, after the centre and the time. */
  private static final Pattern AFTER_WMO_TIME = Pattern.compile("(?<=_C_[A-Z]{4}_[0-9]{14})_.*");

  private static final int NOON = 12;

  /** The option, unless the name gives a period that contains it; else the name; else today. */
  static DateHint of(SourceHints hints) {
    DateHint named = ofName(AFTER_WMO_TIME.matcher(hints.name()).replaceFirst(""));
    Long about = hints.aboutMicros();
    if (about == null) {
      return named == null ? ofInstant(Basis.ARRIVAL, hints.arrivalMicros()) : named;
    }
    return named != null && named.isPeriod() && named.from <= about && about <= named.to
        ? named
        : ofInstant(Basis.OPTION, about);
  }

  /** Whether it is longer than a day. */
  boolean isPeriod() {
    return to - from >= Day.MICROS;
  }

  private static DateHint ofInstant(Basis basis, long micros) {
    Day day = Day.of(micros);
    return new DateHint(basis, day.startMicros(), day.endMicros() - 1, micros);
  }

  private static DateHint ofPeriod(long from, long end) {
    return new DateHint(Basis.NAME, from, end - 1, from + (end - from) / 2);
  }

  private static @Nullable DateHint ofName(String name) {
    Matcher days = DAY.matcher(name);
    if (days.find() && TimeRange.ALL.contains(day(days))) {
      long first = day(days);
      int hour = days.group(4) == null ? NOON : Integer.parseInt(days.group(4));
      return days.find() && TimeRange.ALL.contains(day(days)) && day(days) != first
          ? ofPeriod(Math.min(first, day(days)), Math.max(first, day(days)) + Day.MICROS)
          : ofInstant(Basis.NAME, first + hour * (Day.MICROS / 24));
    }
    Matcher months = MONTH.matcher(name);
    if (!months.find()) {
      return null;
    }
    int first = month(months);
    int last = months.find() ? Math.max(first, month(months)) : first;
    return ofPeriod(Months.start(first), Months.start(last + 1));
  }

  private static long day(Matcher m) {
    return Timestamps.parse(m.group(1) + "-" + m.group(2) + "-" + m.group(3));
  }

  private static int month(Matcher m) {
    return Integer.parseInt(m.group(1)) * 12 + Integer.parseInt(m.group(2)) - 1;
  }
}
