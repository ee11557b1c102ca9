package org.mesohub.format.netcdf;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.netcdf.Header.Variable;
import org.mesohub.format.read.RejectReporter;

/** The meaning of a variable with units such as "seconds since 1970-01-01" (CF 4.4). */
record TimeAxis(long originMicros, double microsPerUnit) {
  private static final Pattern UNITS =
      Pattern.compile(
          "(\\w+)(?: since |\\{since )(\\d{1,4})-(\\d\\d?)-(\\d\\d?)"
              + "(?:[ t](\\d\\d?)(?::(\\d\\d?)(?::(\\d\\d?(?:\\.\\d*)?))?)?)?"
              + " ?(?:z|utc|gmt|([-+]?)(\\d\\d?)(?::?(\\d\\d))?)?}?");

  private static final Set<String> MIXED_CALENDARS = Set.of("", "standard", "gregorian");
  private static final LocalDate GREGORIAN_REFORM = LocalDate.of(1582, 10, 15);
  private static final double MICROS_PER_SECOND = 1e6;

  static boolean isTime(Variable variable) {
    String units = variable.text("units");
    return variable.type() != Header.Type.CHAR && units.matches("(?s)\\w+[ {]since .*");
  }

  /** The time coordinate of a file; null if it has none. */
  static @Nullable Variable find(Header header) {
    Variable named = header.variable("time");
    if (named != null && isTime(named)) {
      return named;
    }
    return header.variables().stream()
        .filter(TimeAxis::isTime)
        .filter(v -> v.text("standard_name").equals("time") || v.text("axis").equals("T"))
        .findFirst()
        .orElse(null);
  }

  static TimeAxis of(Variable variable) {
    Matcher units = UNITS.matcher(variable.text("units").toLowerCase(Locale.ROOT));
    double unit = units.matches() ? microsOf(units.group(1)) : 0;
    if (unit == 0) {
      throw unsupported(variable, "units");
    }
    try {
      LocalDateTime origin =
          LocalDate.of(number(units, 2), number(units, 3), number(units, 4))
              .atTime(number(units, 5), number(units, 6));
      String calendar = variable.text("calendar").toLowerCase(Locale.ROOT);
      if (MIXED_CALENDARS.contains(calendar) && origin.toLocalDate().isBefore(GREGORIAN_REFORM)) {
        throw unsupported(variable, "units");
      }
      if (!MIXED_CALENDARS.contains(calendar) && !calendar.equals("proleptic_gregorian")) {
        throw unsupported(variable, "calendar");
      }
      int sign = "-".equals(units.group(8)) ? -1 : 1;
      var offset = ZoneOffset.ofHoursMinutes(sign * number(units, 9), sign * number(units, 10));
      double seconds = units.group(7) == null ? 0 : Double.parseDouble(units.group(7));
      return new TimeAxis(
          origin.toEpochSecond(offset) * 1_000_000 + Math.round(seconds * MICROS_PER_SECOND), unit);
    } catch (DateTimeException e) {
      throw unsupported(variable, "units");
    }
  }

  /**
   * The instant of a value, microseconds since 1970. Fractions of minutes, hours and days are
   * rounded to the millisecond, because binary numbers cannot hold them exactly.
   */
  long micros(double value) {
    double whole = Math.floor(value);
    double step = microsPerUnit > MICROS_PER_SECOND ? 1_000 : 1;
    double fraction = Math.rint((value - whole) * microsPerUnit / step) * step;
    // Far outside of any calendar, and far from an overflow.
    double bounded = Math.max(-1e18, Math.min(1e18, whole * microsPerUnit + fraction));
    return originMicros + Math.round(bounded);
  }

  private static double microsOf(String unit) {
    return switch (unit) {
      case "nanoseconds", "ns" -> 1e-3;
      case "microseconds", "us" -> 1;
      case "milliseconds", "ms" -> 1e3;
      case "seconds", "second", "secs", "sec", "s" -> MICROS_PER_SECOND;
      case "minutes", "minute", "mins", "min" -> 60 * MICROS_PER_SECOND;
      case "hours", "hour", "hrs", "hr", "h" -> 3_600 * MICROS_PER_SECOND;
      case "days", "day", "d" -> 86_400 * MICROS_PER_SECOND;
      default -> 0;
    };
  }

  private static int number(Matcher matcher, int group) {
    return matcher.group(group) == null ? 0 : Integer.parseInt(matcher.group(group));
  }

  private static FormatException unsupported(Variable variable, String attribute) {
    return new FormatException(
        "the netCDF variable %s has the unsupported %s %s; write it in seconds since 1970-01-01 of the standard calendar"
            .formatted(
                RejectReporter.quote(variable.name()),
                attribute,
                RejectReporter.quote(variable.text(attribute))),
        0);
  }
}
