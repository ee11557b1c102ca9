package org.mesohub.query.monitor;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.mesohub.api.NodeApi.ReadableStations;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StoredStations;

/**
 * Chooses the networks whose state fits the heap: all, or else all but the largest, so that one
 * network's size does not stop the overview and the alerts of the others. The stations without rows
 * count separately, so that a long station list does not stop the alerts of its network either.
 */
final class TrackedNetworks {
  /** The state of a station without values. */
  private static final int STATION_BYTES = 1_024;

  /** What a station with rows adds, and each of its variables. */
  private static final int ROWS_BYTES = 512;

  private static final int VARIABLE_BYTES = 200;

  /** Bounds the time that the search for the networks that can be listed takes. */
  private static final int LISTINGS_MAX = 48;

  private record Group(String network, boolean hasRows) {
    static Group of(StationInfo station) {
      return new Group(station.key().network(), station.rows() > 0);
    }
  }

  private final StationMonitor.Capacity capacity;
  private final List<StationInfo> stations = new ArrayList<>();
  private final Set<Group> omitted = new HashSet<>();
  private final Map<Group, Long> bytesByGroup = new HashMap<>();
  private final SortedMap<Day, String> gaps = new TreeMap<>();
  private long heapBytes;

  /** Lists the stations of a snapshot; blocks. */
  TrackedNetworks(StationMonitor.Capacity capacity, PinnedReads snapshot) {
    this.capacity = capacity;
    Function<Selection, ReadableStations> list =
        some -> snapshot.directory().apply(snapshot.state(), some);
    try {
      add(list.apply(Selection.ALL), 0);
    } catch (InvalidQueryException tooMany) {
      bisect(List.copyOf(capacity.networks().apply(snapshot.state())), list);
    }
  }

  private void bisect(List<String> networks, Function<Selection, ReadableStations> list) {
    var pending = new ArrayDeque<>(halves(networks));
    for (int listings = 0; listings < LISTINGS_MAX && !pending.isEmpty(); listings++) {
      List<String> part = pending.remove();
      try {
        // The directory does not hold such a list, so it counts here.
        add(
            list.apply(new Selection(TimeRange.ALL, List.of(), Set.copyOf(part), null, List.of())),
            StoredStations.STATION_BYTES);
      } catch (InvalidQueryException tooMany) {
        if (part.size() > 1) {
          pending.addAll(halves(part));
        } else {
          omit(part);
        }
      }
    }
    pending.forEach(this::omit);
  }

  private void omit(List<String> networks) {
    networks.forEach(network -> omitted.add(new Group(network, true)));
  }

  private static List<List<String>> halves(List<String> networks) {
    int half = networks.size() / 2;
    return half == 0
        ? List.of(networks)
        : List.of(networks.subList(0, half), networks.subList(half, networks.size()));
  }

  private void add(ReadableStations listed, long listingBytes) {
    for (StationInfo one : listed.stations()) {
      long bytes =
          listingBytes
              + STATION_BYTES
              + (one.rows() == 0 ? 0 : ROWS_BYTES + (long) VARIABLE_BYTES * one.variables().size());
      bytesByGroup.merge(Group.of(one), bytes, Long::sum);
      heapBytes += bytes;
    }
    var bySize = new ArrayList<>(bytesByGroup.entrySet());
    bySize.sort(Map.Entry.comparingByValue());
    while (heapBytes > capacity.bytes().getAsLong()) {
      var largest = bySize.removeLast();
      omitted.add(largest.getKey());
      heapBytes -= largest.setValue(0L);
    }
    stations.addAll(listed.stations());
    gaps.putAll(listed.gaps());
    stations.removeIf(one -> omitted.contains(Group.of(one)));
  }

  ReadableStations stations() {
    return new ReadableStations(stations, gaps);
  }

  /** The networks of which stations are left out. */
  SortedSet<String> omitted() {
    return omitted.stream().map(Group::network).collect(Collectors.toCollection(TreeSet::new));
  }

  /** The networks of which the stations with rows are left out. */
  Set<String> unmonitored() {
    return omitted.stream().filter(Group::hasRows).map(Group::network).collect(Collectors.toSet());
  }

  /** An estimate of the state of {@link #stations}. */
  long heapBytes() {
    return heapBytes;
  }
}
