package org.mesohub.observation;

import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * Parses times as people type them: {@code 2018-03-16}, {@code 2018-03-16 22:15}, ISO 8601 (UTC
 * unless an offset is given), {@code now}, {@code now-6h}.
 */
public final class TimeExpression {
  /** Completes "expected ..." in the message for a text that is not a time. */
  public static final String EXPECTED =
      "a time from 1800 to 2200 such as 2018-03-16, '2018-03-16 22:15', 2018-03-16T22:15:00Z, now"
          + " or now-6h";

  private static final Pattern RELATIVE = Pattern.compile("now(?:([+-])(\\S+))?");
  private static final Pattern DURATION = Pattern.compile("([0-9]{1,9}) *(s|m|h|d|w)");
  private static final Map<String, Long> SECONDS =
      Map.of("s", 1L, "m", 60L, "h", 3_600L, "d", 86_400L, "w", 604_800L);
  private static final long MICROS_PER_SECOND = 1_000_000;

  /** A longer offset is out of range from any now, and could overflow as microseconds. */
  private static final long RANGE_SECONDS =
      (TimeRange.TIME_END_MICROS - TimeRange.TIME_MIN_MICROS) / MICROS_PER_SECOND + 1;

  private TimeExpression() {}

  /** Microseconds since 1970; empty unless the text is a time that the store accepts. */
  public static OptionalLong micros(String text, long nowMicros) {
    var relative = RELATIVE.matcher(text);
    long micros = relative.matches() ? nowMicros : Timestamps.parse(text);
    if (relative.matches() && relative.group(1) != null) {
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

  /** The seconds of a duration such as {@code 10m}; empty for any other text. */
  public static OptionalLong seconds(String duration) {
    var parts = DURATION.matcher(duration);
    return parts.matches()
        ? OptionalLong.of(Long.parseLong(parts.group(1)) * SECONDS.getOrDefault(parts.group(2), 1L))
        : OptionalLong.empty();
  }
}
