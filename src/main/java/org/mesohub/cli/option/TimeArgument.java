package org.mesohub.cli.option;

import java.time.ZoneId;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.statistics.RequestZone;

/** Parses the times and zones of options. Every method throws {@link CliException}. */
public final class TimeArgument {
  private TimeArgument() {}

  /**
   * A {@link TimeExpression} in microseconds since 1970.
   *
   * @param option name of the option, for the message
   * @param nowMicros what {@code now} means
   * @throws CliException when it is not a time
   */
  public static long parse(String option, String text, long nowMicros) {
    return TimeExpression.micros(text, nowMicros)
        .orElseThrow(() ->
            CliException.usage(option + " '" + text + "': expected " + TimeExpression.EXPECTED));
  }

  /**
   * One end of a range: as {@link #parse}, or a year or month, in a zone unless it has an offset.
   */
  public static long bound(String option, String text, ZoneId zone, long nowMicros) {
    try {
      return RequestZone.bound(option, text, zone, nowMicros);
    } catch (InvalidQueryException e) {
      throw CliException.usage(
          "%s '%s': expected a year, a month such as 2018-03, or %s"
              .formatted(option, text, TimeExpression.EXPECTED));
    }
  }

  /** One end of a range in UTC. */
  public static long bound(String option, String text, long nowMicros) {
    return bound(option, text, ZoneOffset.UTC, nowMicros);
  }

  /** The range of {@code --from} and {@code --to}; null is an open end. */
  public static TimeRange range(
      @Nullable String from, @Nullable String to, ZoneId zone, long nowMicros) {
    var range =
        new TimeRange(
            from == null ? TimeRange.TIME_MIN_MICROS : bound("--from", from, zone, nowMicros),
            to == null ? TimeRange.TIME_END_MICROS : bound("--to", to, zone, nowMicros));
    if (range.isEmpty()) {
      throw CliException.usage(
          "--from " + from + " --to " + to + ": --to is exclusive and must be later than --from");
    }
    return range;
  }

  /** UTC for an empty text. */
  public static ZoneId zone(String text) {
    try {
      return RequestZone.parse(text);
    } catch (InvalidQueryException e) {
      throw CliException.usage("--" + e.getMessage());
    }
  }
}
