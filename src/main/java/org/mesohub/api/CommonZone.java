package org.mesohub.api;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Period;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.weather.statistics.StationZones;

/**
 * Resolves the zone {@code station} or {@code solar} for a read that has one range and one zone for
 * all its stations. It applies only if the stations agree.
 */
public final class CommonZone {
  private CommonZone() {}

  /**
   * Throws {@link InvalidQueryException} if the stations have several zones or one has none, and
   * {@link ApiException} if a peer has not listed its stations. UTC if no station has rows.
   *
   * @param option the value of {@code zone}
   * @param stations the selected ones
   * @param range contains the range of the read in every zone
   * @param asOfCommit of the read; 0 for the latest
   */
  public static ZoneId of(
      String option, Listed<StationInfo> stations, TimeRange range, long asOfCommit) {
    if (asOfCommit != 0) {
      throw new InvalidQueryException(
          "zone: '%s' is known only for the latest commit; with as-of, name a zone such as America/Denver"
              .formatted(option));
    }
    for (PeerOutcome peer : stations.peers()) {
      if (peer.isReported() && peer.isIncomplete()) {
        throw ApiException.unavailable(
            "cluster %s did not list its stations, so their zone is unknown; try again, or name a zone"
                .formatted(peer.cluster()));
      }
    }
    // Without current rows in the range, a history can still have deleted ones there.
    boolean anyRows = stations.items().stream().anyMatch(one -> !periods(one, range).isEmpty());
    Map<ZoneId, StationKey> zones = new LinkedHashMap<>();
    for (StationInfo station : stations.items()) {
      for (Period period : periods(station, anyRows ? range : TimeRange.ALL)) {
        zones.putIfAbsent(
            StationZones.of(option, station.key(), period).normalized(), station.key());
      }
    }
    if (zones.size() > 1) {
      String examples =
          zones.entrySet().stream()
              .limit(2)
              .map(one -> one.getValue() + " has " + name(one.getKey()))
              .collect(Collectors.joining(", and "));
      throw new InvalidQueryException(
          "zone: '%s' gives several zones in this range: %s; name one zone, or select fewer stations or times"
              .formatted(option, examples));
    }
    return zones.keySet().stream().findAny().orElse(ZoneOffset.UTC);
  }

  private static String name(ZoneId zone) {
    return zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId();
  }

  /** The periods that decide a station's zone; none if it has no rows in the range. */
  private static List<Period> periods(StationInfo station, TimeRange range) {
    TimeRange rows =
        new TimeRange(station.firstMicros(), station.lastMicros() + 1).intersect(range);
    if (station.rows() == 0 || rows.isEmpty()) {
      return List.of();
    }
    var timeline = StationTimeline.of(station.history(), station.description(), station.places());
    List<Period> located =
        timeline
            .during(rows)
            .where(period -> period.hasPosition() || !period.timeZone().isEmpty())
            .selected();
    return located.isEmpty() ? List.of(timeline.at(rows.toMicros() - 1)) : located;
  }
}
