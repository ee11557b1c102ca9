package org.mesohub.http.wire.erddap;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.http.wire.table.Rounding;
import org.mesohub.storage.scan.InvalidQueryException;

/**
 * Instants in constraints, as seconds since 1970: numbers, ISO 8601 whose later parts may be
 * missing, and {@code now-7days}.
 */
final class TimeValue {
  private static final Pattern ISO =
      Pattern.compile(
          "(-?[0-9]{4})(?:-([0-9]{1,2})(?:-([0-9]{1,2})(?:[T"
              + " ]([0-9]{1,2})(?::([0-9]{1,2})(?::([0-9]{1,2}(?:\\.[0-9]*)?))?)?)?)?)?"
              + "(Z|[+-][0-9]{1,2}(?::?[0-9]{2})?)?");

  /** A space stands for the plus sign that URL decoding has replaced. */
  private static final Pattern SHIFT =
      Pattern.compile(
          "(?:\\s*+([+-])|[\\s&&[^ ]]*+ )\\s*+([0-9]{1,9}(?:\\.[0-9]+)?)\\s*([a-zA-Z]+)\\s*");

  private TimeValue() {}

  /** NaN for "NaN" and for nothing. */
  static double parse(String text, double nowSeconds) {
    if (text.isEmpty() || text.equals("NaN")) {
      return Double.NaN;
    }
    if (text.regionMatches(true, 0, "now", 0, 3)) {
      return shifted(nowSeconds, text.substring(3), text);
    }
    Matcher iso = ISO.matcher(text);
    if (iso.matches() && !text.matches("[0-9]{5,}")) {
      return seconds(iso, text);
    }
    try {
      double number = Double.parseDouble(text);
      if (Double.isFinite(number) && text.matches("[-+0-9.eE]+")) {
        return number;
      }
    } catch (NumberFormatException e) {
      // told below
    }
    throw bad(text);
  }

  /** An instant and what is added to it: {@code -7days}, or nothing. */
  static double shifted(double seconds, String shift, String text) {
    if (shift.isBlank()) {
      return seconds;
    }
    Matcher parts = SHIFT.matcher(shift);
    double unit = parts.matches() ? Rounding.seconds(parts.group(3)) : Double.NaN;
    if (Double.isNaN(unit)) {
      throw bad(text);
    }
    double count = Double.parseDouble(parts.group(2)) * ("-".equals(parts.group(1)) ? -1 : 1);
    String name = parts.group(3).toLowerCase(java.util.Locale.ROOT);
    boolean months = name.startsWith("mon");
    if (months || name.startsWith("y")) {
      try {
        ZonedDateTime from = Instant.ofEpochSecond((long) seconds).atZone(ZoneOffset.UTC);
        return from.plus((long) count, months ? ChronoUnit.MONTHS : ChronoUnit.YEARS)
                .toEpochSecond()
            + seconds % 1;
      } catch (DateTimeException | ArithmeticException e) {
        throw bad(text);
      }
    }
    return seconds + count * unit;
  }

  private static double seconds(Matcher iso, String text) {
    try {
      double second = iso.group(6) == null ? 0 : Double.parseDouble(iso.group(6));
      String zone = iso.group(7);
      ZoneOffset offset = zone == null ? ZoneOffset.UTC : ZoneOffset.of(padded(zone));
      return ZonedDateTime.of(
                  Integer.parseInt(iso.group(1)),
                  part(iso, 2, 1),
                  part(iso, 3, 1),
                  part(iso, 4, 0),
                  part(iso, 5, 0),
                  (int) second,
                  0,
                  offset)
              .toEpochSecond()
          + second % 1;
    } catch (DateTimeException e) {
      throw bad(text);
    }
  }

  private static String padded(String zone) {
    return zone.matches("[+-][0-9]") ? zone.charAt(0) + "0" + zone.charAt(1) : zone;
  }

  private static int part(Matcher iso, int group, int missing) {
    return iso.group(group) == null ? missing : Integer.parseInt(iso.group(group));
  }

  private static InvalidQueryException bad(String text) {
    return new InvalidQueryException(
        "time: '%s' is not a valid time; write it as 2018-03-16T22:00:00Z, as seconds since 1970, or as now-7days"
            .formatted(text));
  }
}
