package org.mesohub.storage.scan.oracle;

import java.util.List;
import java.util.Set;

/**
 * The keys that a query or a deletion selects. No networks or no stations stand for all, and a
 * station with an empty network for that id in any.
 */
public record Keys(Span times, Set<String> networks, List<Station> stations) {
  boolean contains(Station station, long time) {
    return times.contains(time)
        && (networks.isEmpty() || networks.contains(station.network()))
        && (stations.isEmpty()
            || stations.contains(station)
            || stations.contains(new Station("", station.id())));
  }
}
