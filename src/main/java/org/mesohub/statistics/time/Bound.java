package org.mesohub.statistics.time;

import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.regex.Pattern;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.InvalidQueryException;

/**
 * One end of a range.
 *
 * @param micros since 1970; of a clock time or a date as if it were UTC
 */
public record Bound(Kind kind, long micros) {
  public static final Bound EARLIEST = new Bound(Kind.INSTANT, TimeRange.TIME_MIN_MICROS);
  public static final Bound LATEST = new Bound(Kind.INSTANT, TimeRange.TIME_END_MICROS);

  private static final Pattern DATE = Pattern.compile("[0-9]{4}(-[0-9]{2}){0,2}");
  private static final Pattern ABSOLUTE =
      Pattern.compile("(?i)now.*|-?[0-9]+|.{11,}(Z|UTC|[+-][0-9:]+)");

  /** How it was written. */
  public enum Kind {
    INSTANT,
    CLOCK_TIME,
    DATE
  }

  /** Parses a year, a month or a {@link TimeExpression}. Throws {@link InvalidQueryException}. */
  public static Bound parse(String name, String text, long nowMicros) {
    boolean date = DATE.matcher(text).matches();
    long micros =
        TimeExpression.micros(date ? (text + "-01-01").substring(0, 10) : text, nowMicros)
            .orElseThrow(
                () ->
                    new InvalidQueryException(
                        "%s: '%s' is not %s".formatted(name, text, TimeExpression.EXPECTED)));
    if (date) {
      return new Bound(Kind.DATE, micros);
    }
    return new Bound(ABSOLUTE.matcher(text).matches() ? Kind.INSTANT : Kind.CLOCK_TIME, micros);
  }

  /** The instant in a zone; a date means the start of that day. */
  public long in(ZoneId zone, LocalTime dayStart) {
    if (kind == Kind.INSTANT) {
      return micros;
    }
    LocalDateTime clock = Micros.local(micros, ZoneOffset.UTC).toLocalDateTime();
    return Micros.of(kind == Kind.DATE ? clock.with(dayStart) : clock, zone)
        + Math.floorMod(micros, Micros.SECOND);
  }
}
