package org.mesohub.statistics;

import java.time.ZoneId;
import java.util.List;
import org.mesohub.Internal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.query.StationTimeline;
import org.mesohub.station.Period;
import org.mesohub.statistics.time.ZoneChoice;

/** Finds the zone and longitude that a station had in the range of a request. */
@Internal(shared = true)
public final class StationZones {
  /** The option {@code zone} that chooses as {@link #recordedOrUtc} does. */
  public static final String RECORDED_OR_UTC = "station,UTC";

  private static final ZoneChoice CHOICE = ZoneChoice.parse(RECORDED_OR_UTC);

  private StationZones() {}

  /** The zone that a station's records name; UTC for an empty or invalid name. */
  public static ZoneId recordedOrUtc(StationKey key, String recorded) {
    return CHOICE.of(key, recorded, Double.NaN);
  }

  /**
   * Throws {@link InvalidQueryException} if the requested zone of the station changed in the range.
   *
   * @param rows from its first row to its last
   */
  public static StationFacts facts(
      StatisticsRequest request,
      StationKey key,
      StationTimeline timeline,
      TimeRange rows,
      List<String> variables) {
    Timing timing = request.timing();
    ZoneChoice choice = timing.zone();
    Period site = timeline.at(rows.toMicros() - 1);
    if (timeline.varies() && choice.dependsOnStation()) {
      StationTimeline read = timeline.during(rows.intersect(timing.widest()));
      if (!read.selected().isEmpty()) {
        site =
            read.inOneZone(
                key,
                period -> choice.of(key, period.timeZone(), longitude(period)),
                zone -> timing.in(zone).range());
      }
    }
    return new StationFacts(
        key, site.timeZone(), longitude(site), rows.fromMicros(), rows.toMicros() - 1, variables);
  }

  private static double longitude(Period site) {
    return site.longitude().isEmpty() ? Double.NaN : Double.parseDouble(site.longitude());
  }
}
