package org.mesohub.weather.statistics;

import java.time.ZoneId;
import java.util.List;
import java.util.function.Function;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.observation.station.Located;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.weather.statistics.time.ZoneChoice;

/**
 * Gives a station its days. By {@link #OWN} their zone is the recorded one, else the local zone of
 * its files, else that of its owner's site, else that of its longitude, else UTC.
 */
public final class StationZones {

  /** The option {@code zone} that gives each station its own days. */
  public static final String OWN = ZoneChoice.OWN;

  /** The word in the basis of a station whose zone changed in the range. */
  public static final String ASSUMED = "zone_assumed";

  private static final ZoneChoice CHOICE = ZoneChoice.parse(OWN);

  private StationZones() {}

  /**
   * The facts of a station, with the zone that it had longest in the range.
   *
   * @param rows from its first row to its last
   */
  public static StationFacts facts(
      StatisticsRequest request,
      StationKey key,
      StationTimeline timeline,
      TimeRange rows,
      List<String> variables,
      RecordHistory history) {
    Timing timing = request.timing();
    ZoneChoice choice = timing.zone();
    Period site = timeline.at(rows.toMicros() - 1);
    boolean changed = false;
    if (timeline.varies() && choice.dependsOnStation()) {
      StationTimeline read =
          timeline
              .during(rows.intersect(timing.widest()))
              .where(period ->
                  period.hasPosition() || (choice.listed() && !period.timeZone().isEmpty()));
      if (!read.selected().isEmpty()) {
        Function<Period, ZoneId> zones = period -> of(choice, key, period);
        site = read.inMainZone(zones, zone -> timing.in(zone).range().intersect(rows));
        ZoneId main = zones.apply(site);
        changed =
            read.during(timing.in(main).range()).selected().stream()
                .anyMatch(period -> !zones.apply(period).normalized().equals(main.normalized()));
      }
    }
    return new StationFacts(
        key,
        choice.named(site),
        longitude(site),
        rows.fromMicros(),
        rows.toMicros() - 1,
        variables,
        changed,
        history.intervals(),
        GaugeRecord.of(history));
  }

  /** The zone of a site by the option {@code zone}. Throws {@link InvalidQueryException}. */
  public static ZoneId of(String option, StationKey key, Located site) {
    return of(ZoneChoice.parse(option), key, site);
  }

  private static ZoneId of(ZoneChoice choice, StationKey key, Located site) {
    return choice.of(key, choice.named(site), longitude(site));
  }

  /** Whether {@link #OWN} takes the zone from the longitude. */
  public static boolean isSolar(Located site) {
    return CHOICE.named(site).isEmpty() && !isUnknown(site);
  }

  /** Whether {@link #OWN} gives UTC because nothing says where the station is. */
  public static boolean isUnknown(Located site) {
    return CHOICE.fallsBack(CHOICE.named(site), longitude(site));
  }

  private static double longitude(Located site) {
    return site.longitude().isEmpty() ? Double.NaN : Double.parseDouble(site.longitude());
  }
}
