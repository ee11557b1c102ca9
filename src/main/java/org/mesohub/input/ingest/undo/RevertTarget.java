package org.mesohub.input.ingest.undo;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.internal.v1.Repeats;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.segment.Retraction;
import org.mesohub.storage.segment.Tombstone;

/**
 * What a revert undoes, and where to look for it.
 *
 * @param versions the commits or the source; for one put of a shared commit, that commit
 * @param putRows selectors of that put's rows; otherwise empty
 * @param range includes every row concerned
 * @param networks includes every network concerned; empty for all
 * @param onlyPuts whether it has no deletion or revert, which concern versions of other commits
 * @param days how many days it changed; 0 if that is not known
 */
record RevertTarget(
    Retraction versions,
    List<Tombstone> putRows,
    TimeRange range,
    Set<String> networks,
    boolean onlyPuts,
    int days) {
  /** Whether this target undoes no commit; see {@link Reverter#rerank}. */
  boolean isEmpty() {
    return versions.commits().isEmpty() && versions.source().isEmpty();
  }

  /** Tombstones that match the versions that this target wrote. */
  List<Tombstone> written() {
    return putRows.isEmpty() ? List.of(versions.everywhere()) : putRows;
  }

  /**
   * Returns the commits or source that are reverted entirely; empty for one put of a shared commit.
   */
  Retraction whole() {
    return putRows.isEmpty() ? versions : Retraction.of(List.of());
  }

  /** Returns this target with its bounds widened to the rows that some puts repeated. */
  RevertTarget including(List<Repeats> puts) {
    long from = range.fromMicros();
    long to = range.toMicros();
    Set<String> all = new HashSet<>(networks);
    for (Repeats put : puts) {
      from = Math.min(from, put.getFromUs());
      to = Math.max(to, put.getToUs());
      put.getStationsList().forEach(station -> all.add(station.getNetwork()));
    }
    return new RevertTarget(
        versions,
        putRows,
        new TimeRange(from, to),
        networks.isEmpty() ? networks : all,
        onlyPuts,
        days);
  }

  /** The days to read, which no later commit adds to. Blocks. */
  List<Day> search(StoredVersions stored) {
    long after = versions.commits().isEmpty() ? 0 : versions.commits().get(0) - 1;
    return stored.at().daysBetween(range.firstDay(), range.lastDay()).stream()
        .map(Map.Entry::getKey)
        .filter(day ->
            !onlyPuts || stored.mayHaveWithDeleted(day, networks, after, versions::hasStored))
        .toList();
  }
}
