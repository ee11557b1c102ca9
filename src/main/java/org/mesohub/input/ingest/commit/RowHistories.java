package org.mesohub.input.ingest.commit;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.ObjIntConsumer;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.station.Renames;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.segment.Fold;
import org.mesohub.storage.segment.RowHistory;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/** Reads the histories of rows that may have been corrected or deleted. Blocks. */
final class RowHistories {
  /** Bounds the versions that are held at once. */
  private static final int KEYS_MAX = 8_192;

  private final StoredVersions store;
  private final CatalogueState state;
  private final Renames renames;
  private final Map<Day, List<Tombstone>> deletions = new HashMap<>();
  private final Map<Day, Boolean> curated = new HashMap<>();

  RowHistories(StoredVersions store) {
    this.store = store;
    this.state = store.at();
    this.renames = state.edits().ledger().renames();
  }

  /**
   * Passes on the history of each key that the catalogue cannot tell to be undisputed.
   *
   * @param keys in key order
   * @param action also gets the first row of the key
   */
  void forEach(ObservationBatch keys, IntPredicate mayBeStored, ObjIntConsumer<RowHistory> action) {
    SortedMap<RowKey, Integer> wanted = new TreeMap<>();
    boolean mayBeDisputed = false;
    long dayEnd = Long.MIN_VALUE;
    for (int row = 0; row < keys.rows(); row++) {
      long time = keys.timeMicros()[row];
      if (time >= dayEnd || keys.station()[row] != keys.station()[row - 1]) {
        dayEnd = Day.of(time).endMicros();
        mayBeDisputed = mayBeDisputed(RowKey.of(keys, row));
      }
      if (mayBeDisputed || (mayBeStored.test(row) && mayBeCurated(Day.of(time)))) {
        RowKey key = RowKey.of(keys, row);
        if (wanted.size() == KEYS_MAX && !wanted.containsKey(key)) {
          read(wanted, action);
          wanted.clear();
        }
        wanted.putIfAbsent(key, row);
      }
    }
    if (!wanted.isEmpty()) {
      read(wanted, action);
    }
  }

  /** The same for all times of the station's day. */
  private boolean mayBeDisputed(RowKey key) {
    Day day = Day.of(key.timeMicros());
    DayEntry entry = state.days().get(day);
    return entry != null
        && (entry.superseded().first() != 0
            || renames.renamed().contains(key.station())
            || deletions.computeIfAbsent(day, this::deletions).stream()
                .anyMatch(deletion -> deletion.covers(key.station())));
  }

  private boolean mayBeCurated(Day day) {
    return curated.computeIfAbsent(
        day,
        added ->
            state.days().containsKey(day)
                && store.mayHave(day, origin -> origin.meanings().hasCurated()));
  }

  private List<Tombstone> deletions(Day day) {
    return state.tombstones().stream()
        .filter(one -> !one.retracts() && !one.range().intersect(day.range()).isEmpty())
        .toList();
  }

  private void read(SortedMap<RowKey, Integer> wanted, ObjIntConsumer<RowHistory> action) {
    Map<RowKey, RowHistory> histories = of(wanted.keySet());
    wanted.forEach((key, row) -> action.accept(histories.get(key), row));
  }

  /** The histories of some distinct keys, disputed or not. */
  Map<RowKey, RowHistory> of(Collection<RowKey> keys) {
    Map<RowKey, RowHistory> histories = new HashMap<>();
    if (keys.isEmpty()) {
      return histories;
    }
    Map<RowKey, List<RowHistory>> byStoredKey = new HashMap<>();
    for (RowKey key : keys) {
      var history = new RowHistory(store.rank(), key.station().network());
      histories.put(key, history);
      for (RowKey id : ids(key)) {
        byStoredKey.computeIfAbsent(id, added -> new ArrayList<>(1)).add(history);
      }
    }
    List<Tombstone> logical = state.retention().reversals().logicalView(state.tombstones());
    List<Tombstone> reverts = logical.stream().filter(this::isOfRevert).toList();
    List<Tombstone> deleting = logical.stream().filter(one -> !isOfRevert(one)).toList();
    try (VersionCursor versions = store.withDeleted(new TreeSet<>(byStoredKey.keySet()))) {
      for (VersionBatch batch = versions.next(); batch != null; batch = versions.next()) {
        // A revert stores some values again, and leaves others hidden that count once more.
        var exists = Fold.visible(batch, state.tombstones());
        exists.or(Fold.visible(batch, logical));
        var counts = Fold.visible(batch, reverts);
        counts.or(exists);
        var undeleted = Fold.visible(batch, deleting);
        var shared = new RowHistory.Versions(batch);
        for (int row = 0; row < batch.rows().rows(); row++) {
          for (var history : byStoredKey.getOrDefault(RowKey.of(batch.rows(), row), List.of())) {
            if (counts.get(row)) {
              history.add(shared, row, !exists.get(row));
            } else {
              history.addReverted(shared, row, !undeleted.get(row));
            }
          }
        }
      }
    }
    return histories;
  }

  private Set<RowKey> ids(RowKey key) {
    Set<RowKey> all = new HashSet<>(List.of(key));
    if (renames.renamed().contains(key.station())) {
      renames
          .idsAt(key.station(), key.timeMicros())
          .forEach(id -> all.add(new RowKey(id, key.timeMicros())));
    }
    return all;
  }

  /**
   * Whether a tombstone of the logical view stands for a revert, or for a deletion that is purged.
   * The rows of a reverted put that shared its commit are hidden by tombstones without a commit.
   */
  private boolean isOfRevert(Tombstone tombstone) {
    return tombstone.retracts()
        || tombstone.commit() == Long.MAX_VALUE
        || tombstone.commit() <= state.floor();
  }
}
