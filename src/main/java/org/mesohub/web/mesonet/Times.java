package org.mesohub.web.mesonet;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import org.mesohub.observation.TimeRange;
import org.mesohub.web.Site;

/** Microseconds since 1970, and the time zones of stations. */
final class Times {
  static final long MINUTE = 60_000_000L;
  static final long HOUR = 60 * MINUTE;
  static final long DAY = 24 * HOUR;
  static final ZoneId UTC = ZoneId.of("UTC");

  private Times() {}

  /** UTC unless a station list has a valid zone. */
  static ZoneId zone(Site site) {
    try {
      return site.timeZone().isEmpty() ? UTC : ZoneId.of(site.timeZone());
    } catch (DateTimeException e) {
      return UTC;
    }
  }

  static ZonedDateTime at(long micros, ZoneId zone) {
    return Instant.ofEpochSecond(Math.floorDiv(micros, 1_000_000)).atZone(zone);
  }

  static long start(LocalDate date, ZoneId zone) {
    return date.atStartOfDay(zone).toEpochSecond() * 1_000_000;
  }

  static TimeRange widen(TimeRange range, long margin) {
    return range.isEmpty()
        ? range
        : new TimeRange(range.fromMicros() - margin, range.toMicros() + margin)
            .intersect(TimeRange.ALL);
  }
}
