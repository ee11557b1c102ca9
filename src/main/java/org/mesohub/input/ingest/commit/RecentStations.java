package org.mesohub.input.ingest.commit;

import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.mesohub.observation.StationKey;

/**
 * The stations that this node's latest commits wrote to. A put of other stations cannot conflict
 * with them, so it is validated without reading their keys day by day. Thread-safe.
 */
final class RecentStations {
  /** Most stations of a commit that is tracked. */
  static final int STATIONS_MAX = 256;

  private static final int COMMITS_MAX = 64;

  private record Commit(long number, List<StationKey> stations) {}

  private final AtomicReferenceArray<Commit> ring = new AtomicReferenceArray<>(COMMITS_MAX);

  void add(long commit, List<StationKey> stations) {
    ring.set(slot(commit), new Commit(commit, stations));
  }

  /** Whether every commit in {@code (after, upTo]} is known to have none of some stations. */
  boolean areUntouched(List<StationKey> stations, long after, long upTo) {
    Set<StationKey> own = Set.copyOf(stations);
    for (long number = after + 1; number <= upTo; number++) {
      Commit commit = ring.get(slot(number));
      if (commit == null
          || commit.number != number
          || commit.stations.stream().anyMatch(own::contains)) {
        return false;
      }
    }
    return true;
  }

  private static int slot(long commit) {
    return (int) (commit % COMMITS_MAX);
  }
}
