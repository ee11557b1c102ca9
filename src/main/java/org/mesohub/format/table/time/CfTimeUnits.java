package org.mesohub.format.table.time;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.format.FormatException;

/**
 * Units such as "seconds since 1970-01-01" (CF conventions, section 4.4). The standard calendar is
 * Julian before 1582-10-15.
 */
public record CfTimeUnits(long originMicros, double microsPerUnit) {
  private static final Pattern UNITS =
      Pattern.compile(
          "(\\w+)(?: since |\\{since )(\\d{1,4})-(\\d\\d?)-(\\d\\d?)"
              + "(?:[ t](\\d\\d?)(?::(\\d\\d?)(?::(\\d\\d?(?:\\.\\d*)?))?)?)?"
              + " ?(?:z|utc|gmt|([-+]?)(\\d\\d?)(?::?(\\d\\d))?)?}?");

  private static final Set<String> MIXED_CALENDARS = Set.of("", "standard", "gregorian");
  private static final LocalDate GREGORIAN_REFORM = LocalDate.of(1582, 10, 15);
  private static final double SECOND = 1e6;

  /**
   * @param unsupported makes the error for an attribute, {@code units} or {@code calendar}
   */
  public static CfTimeUnits parse(
      String text, String calendarName, Function<String, FormatException> unsupported) {
    Matcher units = UNITS.matcher(text.toLowerCase(Locale.ROOT));
    double unit = units.matches() ? microsOf(units.group(1)) : 0;
    if (unit == 0) {
      throw unsupported.apply("units");
    }
    String calendar = calendarName.toLowerCase(Locale.ROOT);
    if (!MIXED_CALENDARS.contains(calendar) && !calendar.equals("proleptic_gregorian")) {
      throw unsupported.apply("calendar");
    }
    try {
      LocalDateTime origin =
          LocalDate.of(number(units, 2), number(units, 3), number(units, 4))
              .atTime(number(units, 5), number(units, 6));
      if (MIXED_CALENDARS.contains(calendar) && origin.toLocalDate().isBefore(GREGORIAN_REFORM)) {
        if (origin.getYear() == 0) {
          throw unsupported.apply("units");
        }
        origin = origin.plusDays(julianLagDays(origin.toLocalDate()));
      }
      int sign = "-".equals(units.group(8)) ? -1 : 1;
      var offset = ZoneOffset.ofHoursMinutes(sign * number(units, 9), sign * number(units, 10));
      double seconds = units.group(7) == null ? 0 : Double.parseDouble(units.group(7));
      return new CfTimeUnits(
          origin.toEpochSecond(offset) * ClockTime.SECOND + Math.round(seconds * SECOND), unit);
    } catch (DateTimeException e) {
      throw unsupported.apply("units");
    }
  }

  /** The days from a Gregorian date to the Julian date with the same year, month and day. */
  private static int julianLagDays(LocalDate date) {
    int century = (date.getYear() - (date.getMonthValue() <= 2 ? 1 : 0)) / 100;
    return century - century / 4 - 2;
  }

  private static double microsOf(String unit) {
    return switch (unit) {
      case "nanoseconds", "ns" -> 1e-3;
      case "microseconds", "us" -> 1;
      case "milliseconds", "millis", "msec", "ms" -> 1e3;
      case "seconds", "second", "secs", "sec", "s" -> SECOND;
      case "minutes", "minute", "mins", "min" -> 60 * SECOND;
      case "hours", "hour", "hrs", "hr", "h" -> 3_600 * SECOND;
      case "days", "day", "d" -> 86_400 * SECOND;
      default -> 0;
    };
  }

  private static int number(Matcher matcher, int group) {
    return matcher.group(group) == null ? 0 : Integer.parseInt(matcher.group(group));
  }
}
