package org.mesohub.weather.statistics;

import java.time.ZoneId;
import java.util.List;
import java.util.function.Function;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.weather.statistics.time.ZoneChoice;

/** Finds the zone and longitude that a station had in the range of a request. */
public final class StationZones {
  /** The option {@code zone} that chooses as {@link #recordedOrUtc} does. */
  public static final String RECORDED_OR_UTC = "station,UTC";

  /** The option {@code zone} that gives each station its own days. */
  public static final String OWN = ZoneChoice.OWN;

  /** The word in the basis of a station whose zone changed in the range. */
  public static final String ASSUMED = "zone_assumed";

  private static final ZoneChoice CHOICE = ZoneChoice.parse(RECORDED_OR_UTC);

  private StationZones() {}

  /** The zone that a station's records name; UTC for an empty or invalid name. */
  public static ZoneId recordedOrUtc(StationKey key, String recorded) {
    return CHOICE.of(key, recorded, Double.NaN);
  }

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
              .where(
                  period ->
                      period.hasPosition() || (choice.listed() && !period.timeZone().isEmpty()));
      if (!read.selected().isEmpty()) {
        Function<Period, ZoneId> zones =
            period -> choice.of(key, period.timeZone(), longitude(period));
        site = read.inMainZone(zones, zone -> timing.in(zone).range().intersect(rows));
        ZoneId main = zones.apply(site);
        changed =
            read.during(timing.in(main).range()).selected().stream()
                .anyMatch(period -> !zones.apply(period).normalized().equals(main.normalized()));
      }
    }
    return new StationFacts(
        key,
        site.timeZone(),
        longitude(site),
        rows.fromMicros(),
        rows.toMicros() - 1,
        variables,
        changed,
        history.intervals(),
        GaugeRecord.of(history));
  }

  /** The zone of a site by the option {@code zone}. Throws {@link InvalidQueryException}. */
  public static ZoneId of(String option, StationKey key, Period site) {
    return ZoneChoice.parse(option).of(key, site.timeZone(), longitude(site));
  }

  private static double longitude(Period site) {
    return site.longitude().isEmpty() ? Double.NaN : Double.parseDouble(site.longitude());
  }
}
