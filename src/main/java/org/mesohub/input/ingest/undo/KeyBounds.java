package org.mesohub.input.ingest.undo;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;

/** The times, networks and stations of some rows, in bounded memory. */
final class KeyBounds {
  /**
   * Most stations listed, since readers compare each station with every selector of a tombstone.
   */
  private static final int STATIONS_MAX = 64;

  private final Set<String> networks = new HashSet<>();
  private final Set<StationKey> stations = new HashSet<>();
  private long from = TimeRange.TIME_END_MICROS;
  private long to = TimeRange.TIME_MIN_MICROS;

  void add(ObservationBatch rows, int row) {
    from = Math.min(from, rows.timeMicros()[row]);
    to = Math.max(to, rows.timeMicros()[row] + 1);
    networks.add(rows.stationAt(row).network());
    if (stations.size() <= STATIONS_MAX) {
      stations.add(rows.stationAt(row));
    }
  }

  TimeRange range() {
    return new TimeRange(from, to);
  }

  Set<String> networks() {
    return Set.copyOf(networks);
  }

  /** Returns a selector per station; empty if there are too many. */
  List<StationSelector> stations() {
    return stations.size() > STATIONS_MAX ? List.of() : selectors(stations);
  }

  static List<StationSelector> selectors(Collection<StationKey> keys) {
    return keys.stream().sorted().map(k -> new StationSelector(k.network(), k.station())).toList();
  }
}
