package org.mesohub.statistics;

import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.mesohub.Internal;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.statistics.time.Bound;
import org.mesohub.statistics.time.ZoneChoice;

/**
 * Parses {@code zone}, {@code from} and {@code to} as statistics do, for requests that have one
 * zone for all stations. Both methods throw {@link InvalidQueryException}, whose message begins
 * with the name of the option.
 */
@Internal(shared = true)
public final class RequestZone {
  private RequestZone() {}

  /** UTC for an empty text. */
  public static ZoneId parse(String text) {
    if (text.isEmpty()) {
      return ZoneOffset.UTC;
    }
    ZoneChoice choice = ZoneChoice.parse(text);
    ZoneId fixed = choice.fixed();
    if (fixed == null || choice.dependsOnStation()) {
      throw new InvalidQueryException(
          "zone: '%s' depends on the station, which only stats supports; name one zone, such as America/Denver or -07:00"
              .formatted(text));
    }
    return fixed.normalized();
  }

  /** One end of a range, in microseconds since 1970. A year, month or date means its start. */
  public static long bound(String name, String text, ZoneId zone, long nowMicros) {
    long micros = Bound.parse(name, text, nowMicros).in(zone, LocalTime.MIDNIGHT);
    return Math.max(TimeRange.TIME_MIN_MICROS, Math.min(TimeRange.TIME_END_MICROS, micros));
  }
}
