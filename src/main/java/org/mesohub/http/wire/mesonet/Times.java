package org.mesohub.http.wire.mesonet;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.function.Function;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Described;
import org.mesohub.storage.scan.InvalidQueryException;

/** Microseconds since 1970, and the time zones of stations. */
final class Times {
  static final long MINUTE = 60_000_000L;
  static final long HOUR = 60 * MINUTE;
  static final long DAY = 24 * HOUR;
  static final ZoneId UTC = ZoneId.of("UTC");

  private Times() {}

  /**
   * The zone in which a station's daily counters reset. Throws {@link InvalidQueryException} if it
   * has such a counter and its zone changed in the requested period: rain would count twice.
   */
  static ZoneId zone(Site site) {
    if (site.variables().contains(PlainNames.SINCE_LOCAL_MIDNIGHT) && changesZone(site)) {
      throw new InvalidQueryException(
          "station %s has a daily rain counter, and its zone changed in this period; request the times before and after the change separately, or use /stats"
              .formatted(site.key()));
    }
    return recorded(site);
  }

  /** Whether the selected periods of a station have several zones. */
  private static boolean changesZone(Site site) {
    return site.timeline().selected().stream()
            .map(period -> recorded(period).normalized())
            .distinct()
            .count()
        > 1;
  }

  /** The zone that its rows had longest in a range, which depends on the zone. */
  static ZoneId zone(Site site, Function<ZoneId, TimeRange> range) {
    return recorded(
        site.timeline().varies()
            ? site.timeline()
                .inMainZone(
                    Times::recorded,
                    range.andThen(
                        new TimeRange(site.firstMicros(), site.lastMicros() + 1)::intersect))
            : site);
  }

  /** UTC unless it has a valid zone. */
  private static ZoneId recorded(Described site) {
    return site.timeZone().isEmpty() ? UTC : TimeExpression.zone(site.timeZone()).orElse(UTC);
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
