package org.mesohub.weather.statistics;

import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.statistics.time.Bound;
import org.mesohub.weather.statistics.time.ZoneChoice;

/**
 * Parses {@code zone}, {@code from} and {@code to} as statistics do, for requests that have one
 * zone for all stations. The methods throw {@link InvalidQueryException}, whose message begins with
 * the name of the option.
 */
public final class RequestZone {
  private RequestZone() {}

  /** UTC for an empty text. */
  public static ZoneId parse(String text) {
    if (text.isEmpty()) {
      return ZoneOffset.UTC;
    }
    if (ZoneChoice.dependsOnStation(text)) {
      throw new InvalidQueryException(
          "zone: '%s' depends on the station, which does not apply here; name one zone, such as America/Denver or -07:00"
              .formatted(text));
    }
    return ZoneChoice.parseFixed(text).normalized();
  }

  /** Validates a zone that may be {@code station} or {@code solar}, and returns whether it is. */
  public static boolean needsStations(String text) {
    return !text.isEmpty() && ZoneChoice.parse(text).dependsOnStation();
  }

  /** Contains the range of {@code from} and {@code to} in every zone; an empty text is open. */
  public static TimeRange widest(String from, String to, long nowMicros) {
    Bound start = from.isEmpty() ? Bound.EARLIEST : Bound.parse("from", from, nowMicros);
    Bound end = to.isEmpty() ? Bound.LATEST : Bound.parse("to", to, nowMicros);
    return new TimeRange(start.earliest(LocalTime.MIDNIGHT), end.latest(LocalTime.MIDNIGHT));
  }

  /** One end of a range, in microseconds since 1970. A year, month or date means its start. */
  public static long bound(String name, String text, ZoneId zone, long nowMicros) {
    long micros = Bound.parse(name, text, nowMicros).in(zone, LocalTime.MIDNIGHT);
    return Math.clamp(micros, TimeRange.TIME_MIN_MICROS, TimeRange.TIME_END_MICROS);
  }
}
