package org.mesohub.federation.listing;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Located;
import org.mesohub.storage.scan.StationPlace;
import org.mesohub.storage.scan.StationPositions;

/** A station id that two clusters use at distant positions, so that results merge two stations. */
public record PositionConflict(StationKey station, String cluster, String peer) {
  /** About 2 km; the lists of different providers disagree by less. */
  private static final double DISTANT_DEGREES = 0.02;

  /** The conflicts among the stations of some clusters, by name, of which this one comes first. */
  public static List<PositionConflict> among(Map<String, List<StationInfo>> lists) {
    var seen = new HashMap<StationKey, Map<String, List<StationPlace>>>();
    var conflicts = new ArrayList<PositionConflict>();
    lists.forEach((peer, stations) -> {
      for (StationInfo station : stations) {
        List<StationPlace> places = places(station);
        if (!places.isEmpty() && QualifiedName.owner(station.key().network()).isEmpty()) {
          var others = seen.computeIfAbsent(station.key(), key -> new TreeMap<>());
          others.forEach((cluster, known) -> {
            if (places.stream()
                .allMatch(one -> known.stream().allMatch(other -> areDistant(one, other)))) {
              conflicts.add(new PositionConflict(station.key(), cluster, peer));
            }
          });
          others.put(peer, places);
        }
      }
    });
    return conflicts;
  }

  /** All positions in a station's rows and records; none if it is mobile. */
  private static List<StationPlace> places(StationInfo station) {
    var places = new ArrayList<>(station.places());
    Stream.<Located>concat(Stream.of(station), station.history().periods().stream())
        .filter(Located::hasPosition)
        .forEach(site ->
            places.add(
                new StationPlace(
                    0, Double.parseDouble(site.latitude()), Double.parseDouble(site.longitude()))));
    return new StationPositions(station.history(), station.places()).isMobile()
        ? List.of()
        : places;
  }

  private static boolean areDistant(StationPlace one, StationPlace other) {
    double east =
        Math.IEEEremainder(one.longitude() - other.longitude(), 360)
            * Math.cos(Math.toRadians(one.latitude()));
    return Math.max(Math.abs(east), Math.abs(one.latitude() - other.latitude()))
        > DISTANT_DEGREES + Math.max(rounding(one), rounding(other));
  }

  /** Half a unit of the last decimal. */
  private static double rounding(StationPlace place) {
    return 0.5
        / Math.pow(
            10,
            Math.max(
                BigDecimal.valueOf(place.latitude()).scale(),
                BigDecimal.valueOf(place.longitude()).scale()));
  }

  /** One warning for each peer in some conflicts, by its name. */
  public static Map<String, String> warnings(Stream<PositionConflict> conflicts) {
    return conflicts.collect(
        Collectors.groupingBy(
            PositionConflict::peer,
            TreeMap::new,
            Collectors.collectingAndThen(Collectors.toList(), PositionConflict::warning)));
  }

  private static String warning(List<PositionConflict> all) {
    PositionConflict first = all.get(0);
    long more = all.stream().map(PositionConflict::station).distinct().count() - 1;
    return "conflict: station %s%s has distant positions at %s and %s, whose rows are merged; keep them apart with 'mesohub peer separate %s' or 'mesohub network rename'"
        .formatted(
            first.station,
            more == 0 ? "" : " (and " + more + " more)",
            first.cluster,
            first.peer,
            first.peer);
  }
}
