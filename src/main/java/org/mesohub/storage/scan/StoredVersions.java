package org.mesohub.storage.scan;

import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.plan.KeyScope;
import org.mesohub.storage.scan.plan.SortedKeys;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RenamedRows;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;
import org.mesohub.storage.segment.VersionRank;

/**
 * The versions that exist in a pinned state, for writes that depend on who stored a cell. They come
 * in key order with all columns and resolved origins, complete keys per batch. Blocks.
 */
public record StoredVersions(QueryEngine engine, CatalogueState at) {
  /** The versions of some keys, perhaps among others. */
  public VersionCursor of(SortedSet<RowKey> keys) {
    return engine.storedReads().versions(at, keys, 0);
  }

  /** The same, including the deleted ones. */
  public VersionCursor withDeleted(SortedSet<RowKey> keys) {
    return engine.storedReads().allVersions(at, KeyScope.of(SortedKeys.of(keys)));
  }

  /** The versions of the keys of a selection, under the ids that they are stored with. */
  public VersionCursor of(Selection keys) {
    return engine.existing(at, engine.storedReads().allVersions(at, KeyScope.of(keys)));
  }

  /** The versions of a range under all ids that a station has had. */
  public VersionCursor of(StationKey station, TimeRange range) {
    return of(
        Selection.ALL
            .withStations(List.of(new StationSelector(station.network(), station.station())))
            .withStoredIds(at.edits().ledger().renames())
            .withRange(range));
  }

  public VersionCursor of(Day day, DayEntry entry) {
    return engine.existing(at, engine.versions(entry.runs(), day.range()));
  }

  /** False only if a day has no version of some origins; decodes little but the keys. */
  public boolean mayHave(Day day, Predicate<Origin> wanted) {
    var rows = Selection.ALL.withRange(day.range());
    try (Answer history =
        engine.open(at, Query.builder(rows).variables(Query.KEYS_ONLY).history(true).build())) {
      for (AnswerBatch batch = history.next(); batch != null; batch = history.next()) {
        if (batch.origins().stream().anyMatch(wanted)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Passes on a day's versions of some networks (none: all), including the deleted ones. */
  public void forEachWithDeleted(Day day, Set<String> networks, Consumer<VersionBatch> action) {
    try (VersionCursor versions =
        engine.storedReads().allVersions(at, KeyScope.of(keys(day, networks)))) {
      for (VersionBatch batch = versions.next(); batch != null; batch = versions.next()) {
        action.accept(batch);
      }
    }
  }

  /** False only if none of those versions is of some origins, all of which are after a commit. */
  public boolean mayHaveWithDeleted(
      Day day, Set<String> networks, long after, Predicate<Origin> wanted) {
    return engine.storedReads().listsOrigin(at, keys(day, networks), after, wanted);
  }

  private static Selection keys(Day day, Set<String> networks) {
    return Selection.ALL.withRange(day.range()).withNetworks(networks);
  }

  /** Reads rows under the other ids of their stations; null if no station is renamed. */
  public RenamedRows.@Nullable Source renamed() {
    return RenamedVersions.of(engine, at);
  }

  /** Which versions win. */
  public VersionRank rank() {
    return engine.rank();
  }
}
