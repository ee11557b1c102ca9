package org.mesohub.format.nccsv;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.read.RejectReporter;
import org.mesohub.format.time.ClockTime;
import org.mesohub.format.time.PatternTimeSyntax;
import org.mesohub.format.time.TimeSyntax;
import org.mesohub.format.time.ZoneNames;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;

/** Rewrites the cells of the time variable, which follow a pattern or count units, as ISO 8601. */
final class NccsvTime {
  private static final Pattern SINCE =
      Pattern.compile(
          "(\\w+) since (\\d{1,4})-(\\d\\d?)-(\\d\\d?)"
              + "(?:[ t](\\d\\d?)(?::(\\d\\d?)(?::(\\d\\d?(?:\\.\\d{0,9})?))?)?)?"
              + " ?(?:z|utc|gmt|([-+]?)(\\d\\d?)(?::?(\\d\\d))?)?");
  private static final Set<String> CALENDARS =
      Set.of("", "standard", "gregorian", "proleptic_gregorian");
  private static final int FIRST_GREGORIAN_YEAR = 1583;
  private static final long SECOND = 1_000_000;

  private final NccsvVariable variable;
  private final @Nullable TimeSyntax syntax;
  private final ClockTime parsed = new ClockTime();
  private final long unitMicros;
  private final long originMicros;
  private final boolean isUtc;

  /** The zone of times without an offset: UTC unless the file names another. */
  final ZoneId zone;

  /**
   * @param hasGivenFormat whether the sender's time format replaces the file's pattern
   */
  NccsvTime(NccsvVariable variable, boolean hasGivenFormat, int yearMax) {
    this.variable = variable;
    String units = variable.text("units");
    boolean counts = units.contains(" since ");
    // The table reader knows ISO 8601 in any precision, whatever the pattern says.
    boolean needsPattern = units.matches("(?s).*(yy|uu).*") && !units.startsWith("yyyy-MM-dd'T'");
    this.syntax = needsPattern && !hasGivenFormat ? PatternTimeSyntax.of(units, yearMax) : null;
    Matcher since = SINCE.matcher(units.toLowerCase(Locale.ROOT));
    this.unitMicros = since.matches() ? micros(since.group(1)) : 0;
    if (counts && unitMicros == 0) {
      throw unsupported("units");
    }
    this.originMicros = counts ? origin(since) : 0;
    try {
      String name = variable.text("time_zone");
      this.zone = counts || name.isEmpty() ? ZoneOffset.UTC : ZoneId.of(name);
    } catch (DateTimeException e) {
      throw unsupported("time_zone");
    }
    this.isUtc = zone.normalized().equals(ZoneOffset.UTC);
  }

  boolean isUtc() {
    return isUtc;
  }

  private static long micros(String unit) {
    return switch (unit) {
      case "microseconds" -> 1;
      case "milliseconds", "millis", "msec", "ms" -> 1_000;
      case "seconds", "second", "secs", "sec", "s" -> SECOND;
      case "minutes", "minute", "mins", "min" -> 60 * SECOND;
      case "hours", "hour", "hrs", "hr", "h" -> 3_600 * SECOND;
      case "days", "day", "d" -> Day.MICROS;
      default -> 0;
    };
  }

  private long origin(Matcher since) {
    String calendar = variable.text("calendar").toLowerCase(Locale.ROOT);
    if (!CALENDARS.contains(calendar)) {
      throw unsupported("calendar");
    }
    if (part(since, 2) < FIRST_GREGORIAN_YEAR && !calendar.startsWith("proleptic")) {
      throw unsupported("units");
    }
    try {
      int sign = "-".equals(since.group(8)) ? -1 : 1;
      long minute =
          LocalDateTime.of(
                  part(since, 2), part(since, 3), part(since, 4), part(since, 5), part(since, 6))
              .toEpochSecond(
                  ZoneOffset.ofHoursMinutes(sign * part(since, 9), sign * part(since, 10)));
      double seconds = since.group(7) == null ? 0 : Double.parseDouble(since.group(7));
      return minute * SECOND + Math.round(seconds * SECOND);
    } catch (DateTimeException e) {
      throw unsupported("units");
    }
  }

  private static int part(Matcher matcher, int group) {
    return matcher.group(group) == null ? 0 : Integer.parseInt(matcher.group(group));
  }

  private FormatException unsupported(String attribute) {
    return new FormatException(
        "the NCCSV variable %s has the unsupported %s %s; write its times as yyyy-MM-dd'T'HH:mm:ssZ"
            .formatted(
                RejectReporter.quote(variable.name),
                attribute,
                RejectReporter.quote(variable.text(attribute))),
        0);
  }

  /** The time of a decoded cell as the table reader knows it; null if it is none. */
  @Nullable String rewrite(String cell) {
    if (unitMicros > 0) {
      BigDecimal count = variable.number(cell);
      return count == null ? null : counted(count);
    }
    if (syntax == null) {
      return cell;
    }
    byte[] b = cell.getBytes(StandardCharsets.UTF_8);
    if (b.length == 0 || !syntax.parse(b, 0, b.length, parsed)) {
      return null;
    }
    if (parsed.offsetSeconds == ClockTime.NO_OFFSET) {
      return Timestamps.format(parsed.shownMicros).replace("Z", "");
    }
    return parsed.offsetSeconds == ZoneNames.AMBIGUOUS
        ? null
        : Timestamps.format(parsed.shownMicros - parsed.offsetSeconds * SECOND);
  }

  /** Fractions of minutes, hours and days are rounded to the millisecond. */
  private @Nullable String counted(BigDecimal count) {
    BigDecimal micros =
        count
            .multiply(BigDecimal.valueOf(unitMicros))
            .setScale(unitMicros > SECOND ? -3 : 0, RoundingMode.HALF_EVEN)
            .add(BigDecimal.valueOf(originMicros));
    boolean fits = micros.toBigInteger().bitLength() < Long.SIZE;
    return fits && TimeRange.ALL.contains(micros.longValue())
        ? Timestamps.format(micros.longValue())
        : null;
  }
}
