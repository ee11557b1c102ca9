package org.mesohub.weather.statistics.time;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.InvalidQueryException;

/**
 * One end of a range.
 *
 * @param micros since 1970; of a clock time or a date as if it were UTC; of a relative date, the
 *     present
 * @param days from the present date to a relative one; otherwise 0
 */
public record Bound(Kind kind, long micros, int days) {
  public static final Bound EARLIEST = new Bound(Kind.INSTANT, TimeRange.TIME_MIN_MICROS, 0);
  public static final Bound LATEST = new Bound(Kind.INSTANT, TimeRange.TIME_END_MICROS, 0);

  private static final Pattern YEAR_OR_MONTH = Pattern.compile("[0-9]{4}(-[0-9]{2})?");
  private static final Pattern ABSOLUTE =
      Pattern.compile("(?i)now.*|-?[0-9]+|.{11,}(Z|UTC|[+-][0-9:]+)");

  /**
   * Days begin on a quarter of an hour in every zone, so requests within one can share a result.
   */
  private static final long CLOCK_STEP = 15 * Micros.MINUTE;

  /** How it was written. */
  public enum Kind {
    INSTANT,
    CLOCK_TIME,
    DATE,
    /** Such as {@code yesterday}, which is another date in another zone. */
    RELATIVE_DATE
  }

  /** Parses a year, a month or a {@link TimeExpression}. Throws {@link InvalidQueryException}. */
  public static Bound parse(String name, String text, long nowMicros) {
    OptionalInt days = TimeExpression.daysFromToday(text);
    if (days.isPresent()) {
      long present = nowMicros - Math.floorMod(nowMicros, CLOCK_STEP);
      return new Bound(Kind.RELATIVE_DATE, present, days.getAsInt());
    }
    String full = YEAR_OR_MONTH.matcher(text).matches() ? (text + "-01-01").substring(0, 10) : text;
    long micros =
        TimeExpression.micros(full, nowMicros)
            .orElseThrow(() ->
                new InvalidQueryException(
                    "%s: '%s' is not %s".formatted(name, text, TimeExpression.EXPECTED)));
    if (TimeExpression.isDate(full)) {
      return new Bound(Kind.DATE, micros, 0);
    }
    return new Bound(ABSOLUTE.matcher(text).matches() ? Kind.INSTANT : Kind.CLOCK_TIME, micros, 0);
  }

  /** The instant in a zone; a date means the start of that day. */
  public long in(ZoneId zone, LocalTime dayStart) {
    if (kind == Kind.INSTANT) {
      return micros;
    }
    if (kind == Kind.RELATIVE_DATE) {
      LocalDate date = Micros.local(micros, zone).toLocalDate().plusDays(days);
      return Micros.of(date.atTime(dayStart), zone);
    }
    LocalDateTime clock = Micros.local(micros, ZoneOffset.UTC).toLocalDateTime();
    return Micros.of(kind == Kind.DATE ? clock.with(dayStart) : clock, zone)
        + Math.floorMod(micros, Micros.SECOND);
  }

  /** An instant that is not after {@link #in} for any zone. */
  public long earliest(LocalTime dayStart) {
    return kind == Kind.RELATIVE_DATE
        ? micros + (days - 2) * Micros.DAY
        : in(ZoneOffset.MAX, dayStart);
  }

  /** An instant that is not before {@link #in} for any zone. */
  public long latest(LocalTime dayStart) {
    return kind == Kind.RELATIVE_DATE
        ? micros + (days + 2) * Micros.DAY
        : in(ZoneOffset.MIN, dayStart);
  }

  /** Whether no zone puts it before another bound, as far as their spellings show that. */
  public boolean isNeverBefore(Bound other) {
    return kind == other.kind && micros >= other.micros && days >= other.days;
  }

  /** Part of a hash that clusters of different releases compare, so its spelling must stay. */
  @Override
  public String toString() {
    return "Bound[kind=" + kind + ", micros=" + micros + (days == 0 ? "" : ", days=" + days) + "]";
  }
}
