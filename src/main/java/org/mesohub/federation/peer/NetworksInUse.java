package org.mesohub.federation.peer;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.mesohub.federation.LocalCommits;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.NameRegisters;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.storage.store.StoreException;

/**
 * Finds the networks that have rows or station records here. The catalogue goes on listing a
 * network for a day whose rows were deleted station by station, so only a count can tell. Blocks;
 * not thread-safe.
 */
final class NetworksInUse {
  private record NetworkDay(String network, Day day) {}

  /** Whether a network had rows on a version of a day. */
  private record Counted(long version, boolean hasRows) {}

  private final LocalCommits commits;

  /** Valid for {@link #deletions}. */
  private final Map<NetworkDay, Counted> counted = new HashMap<>();

  private List<Tombstone> deletions = List.of();

  /** The networks with station records, as of {@link #recordedCommit}. */
  private Set<String> recorded = Set.of();

  private long recordedCommit;

  NetworksInUse(LocalCommits commits) {
    this.commits = commits;
  }

  /**
   * The networks with rows.
   *
   * @param exact the networks whose rows are counted; others may be included without having any
   */
  Set<String> withRows(CatalogueState state, Set<String> exact) {
    if (!deletions.equals(state.tombstones())) {
      deletions = state.tombstones();
      counted.clear();
    }
    var found = new HashSet<String>();
    state
        .days()
        .forEach((day, entry) -> {
          for (String network : entry.rows() == 0 ? Set.<String>of() : entry.present()) {
            if (!found.contains(network)
                && (!exact.contains(network) || hasRows(state, network, day, entry))) {
              found.add(network);
            }
          }
        });
    return found;
  }

  /** A day keeps its rows until the next deletion, and stays empty until its next version. */
  private boolean hasRows(CatalogueState state, String network, Day day, DayEntry entry) {
    var key = new NetworkDay(network, day);
    Counted known = counted.get(key);
    if (known != null && (known.hasRows || known.version == entry.version())) {
      return known.hasRows;
    }
    Selection rows = Selection.ALL.withRange(day.range()).withNetworks(Set.of(network));
    try {
      boolean hasRows = commits.engine().count(state, rows, 0) > 0;
      counted.put(key, new Counted(entry.version(), hasRows));
      return hasRows;
    } catch (StoreException unreadable) {
      return true; // the network keeps its name, and a read of it reports the failure
    }
  }

  /** The networks with station records in force. */
  Set<String> withRecords(CatalogueState state) {
    long commit = Math.max(state.edits().commit(), NameRegisters.lastRename(state.registers()));
    if (commit != recordedCommit) {
      recorded = commits.engine().recordedNetworks(state);
      recordedCommit = commit;
    }
    return recorded;
  }
}
