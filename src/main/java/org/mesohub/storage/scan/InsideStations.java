package org.mesohub.storage.scan;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;

/**
 * The stations whose records are inside a bounding box, and when. It decides for rows without
 * coordinates. The collections are not copied.
 *
 * @param always stations that are inside at all times
 * @param moved stations that are inside during some periods only; an entry overrides {@code always}
 */
public record InsideStations(Set<StationKey> always, Map<StationKey, List<TimeRange>> moved) {
  public static final InsideStations NONE = of(Set.of());

  public static InsideStations of(Set<StationKey> always) {
    return new InsideStations(always, Map.of());
  }

  public boolean isEmpty() {
    return always.isEmpty() && moved.isEmpty();
  }

  public boolean contains(StationKey station, long timeMicros) {
    List<TimeRange> periods = moved.isEmpty() ? null : moved.get(station);
    if (periods == null) {
      return always.contains(station);
    }
    for (TimeRange period : periods) {
      if (period.contains(timeMicros)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a station is inside at any time. */
  public boolean contains(StationKey station) {
    return always.contains(station) || moved.containsKey(station);
  }

  /** The stations that are inside during all of a range. */
  public Set<StationKey> throughout(TimeRange range) {
    if (moved.isEmpty()) {
      return always;
    }
    var stations = new HashSet<>(always);
    stations.removeAll(moved.keySet());
    moved.keySet().stream().filter(key -> covers(key, range)).forEach(stations::add);
    return stations;
  }

  private boolean covers(StationKey key, TimeRange range) {
    return parts(key, range).anyMatch(range.intersect(TimeRange.ALL)::equals);
  }

  private Stream<TimeRange> parts(StationKey key, TimeRange range) {
    return moved.getOrDefault(key, List.of()).stream()
        .map(range::intersect)
        .filter(part -> !part.isEmpty());
  }

  /** What either of two clusters has inside. Dated records override an undated list. */
  public InsideStations union(InsideStations other) {
    var stations = new HashSet<>(always);
    stations.addAll(other.always);
    var periods = new HashMap<>(moved);
    other.moved.forEach((key, added) ->
        periods.merge(
            key, added, (a, b) -> Stream.concat(a.stream(), b.stream()).distinct().toList()));
    return new InsideStations(stations, periods);
  }

  public InsideStations ofNetworks(Predicate<String> networks) {
    return filtered(key -> networks.test(key.network()));
  }

  public InsideStations filtered(Predicate<StationKey> stations) {
    var periods = new HashMap<>(moved);
    periods.keySet().removeIf(stations.negate());
    return new InsideStations(
        always.stream().filter(stations).collect(Collectors.toSet()), periods);
  }
}
