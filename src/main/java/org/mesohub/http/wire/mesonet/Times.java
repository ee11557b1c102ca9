package org.mesohub.http.wire.mesonet;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Located;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.statistics.StationZones;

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
  static ZoneId counterZone(Site site) {
    if (site.variables().contains(PlainNames.SINCE_LOCAL_MIDNIGHT) && changesZone(site)) {
      throw new InvalidQueryException(
          "station %s has a daily rain counter, and its zone changed in this period; request the times before and after the change separately, or use /stats"
              .formatted(site.key()));
    }
    return zone(site, site);
  }

  /** Whether the selected periods of a station have several zones. */
  private static boolean changesZone(Site site) {
    return site.timeline().selected().stream()
            .map(period -> zone(site, period).normalized())
            .distinct()
            .count()
        > 1;
  }

  /**
   * A station's own zone.
   *
   * @param then the station itself, or one of its periods
   */
  static ZoneId zone(Site site, Located then) {
    return StationZones.of(StationZones.OWN, site.key(), then);
  }

  /** Clients look up zones by their IANA names, in which whole hours have the opposite sign. */
  static String name(ZoneId zone) {
    if (!zone.getId().contains("/") && zone.normalized() instanceof ZoneOffset offset) {
      int hours = offset.getTotalSeconds() / 3_600;
      if (offset.getTotalSeconds() % 3_600 == 0 && hours >= -12 && hours <= 14) {
        return hours == 0 ? "UTC" : "Etc/GMT" + (hours < 0 ? "+" : "-") + Math.abs(hours);
      }
    }
    return zone.getId();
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
