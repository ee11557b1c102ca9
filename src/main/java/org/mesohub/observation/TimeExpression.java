package org.mesohub.observation;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * Parses times as people type them: {@code 2018-03-16}, {@code 20180316}, {@code 2018-03-16 22:15},
 * ISO 8601 (UTC unless an offset is given), {@code today}, {@code yesterday}, {@code tomorrow},
 * {@code now}, {@code now-6h}, or milliseconds since 1970.
 */
public final class TimeExpression {
  /** Completes "expected ..." in the message for a text that is not a time. */
  public static final String EXPECTED =
      "a time from 1800 to 2200 such as 2018-03-16, '2018-03-16 22:15', 2018-03-16T22:15:00Z, yesterday, now or now-6h";

  private static final Map<String, Integer> DAYS_FROM_TODAY =
      Map.of("yesterday", -1, "today", 0, "tomorrow", 1);

  private static final Pattern DATE = Pattern.compile("([0-9]{4})(-?)([0-9]{2})\\2([0-9]{2})");
  private static final Pattern RELATIVE = Pattern.compile("now(?:([+ -])(.+))?");
  private static final Pattern DURATION = Pattern.compile("([0-9]{1,10}) *([A-Za-z]+)");

  /** Not what may be seconds, or a compact time such as 201803162215. */
  private static final Pattern EPOCH_MILLIS =
      Pattern.compile("(?!(?:1[89]|2[01])[0-9]{2}(?:0[1-9]|1[0-2])[0-3][0-9]{5}$)-?[0-9]{11,13}");

  private static final long MICROS_PER_SECOND = 1_000_000;

  /** A longer offset is out of range from any now, and could overflow as microseconds. */
  private static final long RANGE_SECONDS =
      (TimeRange.TIME_END_MICROS - TimeRange.TIME_MIN_MICROS) / MICROS_PER_SECOND + 1;

  private TimeExpression() {}

  /** Microseconds since 1970; empty unless the text is a time that the store accepts. */
  public static OptionalLong micros(String text, long nowMicros) {
    OptionalInt days = daysFromToday(text);
    if (days.isPresent()) {
      return OptionalLong.of((Math.floorDiv(nowMicros, Day.MICROS) + days.getAsInt()) * Day.MICROS);
    }
    var relative = RELATIVE.matcher(text);
    var date = DATE.matcher(text);
    String written = date.matches() ? date.replaceFirst("$1-$3-$4") : text;
    long micros = relative.matches() ? nowMicros : Timestamps.parse(written);
    if (EPOCH_MILLIS.matcher(text).matches()) {
      micros = Long.parseLong(text) * 1_000;
    } else if (relative.matches() && relative.group(1) != null) {
      OptionalLong seconds = seconds(relative.group(2));
      if (seconds.isEmpty()) {
        return seconds;
      }
      long offset = Math.min(seconds.getAsLong(), RANGE_SECONDS) * MICROS_PER_SECOND;
      micros += relative.group(1).equals("-") ? -offset : offset;
    }
    return micros < TimeRange.TIME_MIN_MICROS || micros > TimeRange.TIME_END_MICROS
        ? OptionalLong.empty()
        : OptionalLong.of(micros);
  }

  /** Whether a text names a whole day, which {@link #micros} takes as a UTC day. */
  public static boolean isDate(String text) {
    return DATE.matcher(text).matches() || daysFromToday(text).isPresent();
  }

  /** -1 for {@code yesterday}; empty unless the text is such a word. */
  public static OptionalInt daysFromToday(String text) {
    Integer days = DAYS_FROM_TODAY.get(text.toLowerCase(Locale.ROOT));
    return days == null ? OptionalInt.empty() : OptionalInt.of(days);
  }

  /** The seconds of a {@link #duration}; empty for other texts, and for fractions of a second. */
  public static OptionalLong seconds(String duration) {
    return duration(duration).filter(it -> it.getNano() == 0).stream()
        .mapToLong(Duration::toSeconds)
        .findAny();
  }

  /**
   * Parses the durations of all options and settings: {@code 250ms}, {@code 10min}, {@code 2
   * weeks}.
   */
  public static Optional<Duration> duration(String text) {
    var parts = DURATION.matcher(text);
    // pandas means months by M and MS.
    if (!parts.matches() || parts.group(2).matches("M[Ss]?")) {
      return Optional.empty();
    }
    long count = Long.parseLong(parts.group(1));
    return Optional.ofNullable(
        switch (parts.group(2).toLowerCase(Locale.ROOT)) {
          case "ms" -> Duration.ofMillis(count);
          case "s", "sec", "secs", "second", "seconds" -> Duration.ofSeconds(count);
          case "m", "min", "mins", "minute", "minutes" -> Duration.ofMinutes(count);
          case "h", "hour", "hours" -> Duration.ofHours(count);
          case "d", "day", "days" -> Duration.ofDays(count);
          case "w", "week", "weeks" -> Duration.ofDays(7 * count);
          default -> null;
        });
  }

  /**
   * Parses the zones of all options, settings and records: an IANA name, UTC, or an offset. An
   * offset without a sign is positive, because a URL turns a plus sign into a space.
   */
  public static Optional<ZoneId> zone(String text) {
    String name = text.strip();
    try {
      return Optional.of(
          ZoneId.of(name.matches("[0-9]{2}:[0-9]{2}") ? "+" + name : name, Map.of("utc", "UTC")));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }
}
