package org.mesohub.input.ingest.commit;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ObjIntConsumer;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Renames;
import org.mesohub.storage.scan.KeyFilter;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.FoldedBatch;
import org.mesohub.storage.segment.FoldedCursor;
import org.mesohub.storage.segment.PutChanges;
import org.mesohub.storage.segment.PutDiff;
import org.mesohub.storage.segment.RenamedRows;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/**
 * Handles stored cells that are hidden by a later value under another id of their station. A put
 * that repeats one under the current id stores it again. Under a former id it gets a warning, so
 * that an old feed does not undo corrections. Blocks.
 */
final class OverriddenCells {
  private OverriddenCells() {}

  /**
   * Returns the diff of some rows, corrected for overridden cells.
   *
   * @param own their diff against the rows stored under the same ids
   * @param putOf per row, the index of its put
   * @param warn receives a warning and the index of its put
   */
  static PutChanges compare(
      StoredVersions store,
      VersionBatch incoming,
      PutChanges own,
      int[] putOf,
      ObjIntConsumer<String> warn) {
    if (own.changed() != null && !store.at().edits().isEmpty()) {
      warnOfReplaced(store, incoming.rows(), putOf, warn);
    }
    int puts = own.counts().size();
    ObservationBatch rows = incoming.rows();
    RenamedRows.Source ids =
        own.counts().stream().anyMatch(put -> put.unchanged() + put.corrected() > 0)
            ? store.renamed()
            : null;
    VersionBatch all =
        ids == null || !hasRowsUnderOtherIds(store, rows) ? null : ids.versions(rows);
    if (ids == null || all == null) {
      return own;
    }
    Map<RowKey, Set<Column>> cells =
        RenamedRows.overridden(all, store.at().tombstones(), ids, store.rank());
    if (cells.isEmpty()) {
      return own;
    }
    PutChanges everyId = diff(store, incoming, putOf, puts, cells);
    var current = new HashMap<>(cells);
    current.keySet().removeIf(key -> !ids.station(key).equals(key.station()));
    PutChanges result = diff(store, incoming, putOf, puts, current);
    boolean ignoresSome = !result.writesTheSame(everyId);
    for (int row = 0; ignoresSome && row < rows.rows(); row++) {
      RowKey key = RowKey.of(rows, row);
      if (cells.containsKey(key) && !current.containsKey(key)) {
        warn.accept(
            "some values of the former id %s are already stored, and reads keep the later ones of another id; to restore them, put them as %s"
                .formatted(key.station(), ids.station(key)),
            putOf[row]);
      }
    }
    return result;
  }

  /** Warns where rows take the place of those that the other side of a join has measured. */
  private static void warnOfReplaced(
      StoredVersions store, ObservationBatch rows, int[] putOf, ObjIntConsumer<String> warn) {
    Renames renames = store.at().edits().ledger().renames();
    var rivals = new TreeMap<RowKey, Integer>();
    for (int row = 0; !renames.isEmpty() && row < rows.rows(); row++) {
      StationKey own = rows.stationAt(row);
      long time = rows.timeMicros()[row];
      for (StationKey id :
          renames.isJoined(own) ? renames.idsAt(own, time) : List.<StationKey>of()) {
        if (!renames
            .measuredBy(id, renames.provenance(id, time))
            .equals(renames.measuredBy(own, renames.provenance(own, time)))) {
          rivals.put(new RowKey(id, time), row);
        }
      }
    }
    if (rivals.isEmpty()) {
      return;
    }
    var warned = new HashSet<Integer>();
    try (VersionCursor versions = store.of(rivals.navigableKeySet())) {
      for (VersionBatch batch; (batch = versions.next()) != null; ) {
        for (int version = 0; version < batch.rows().rows(); version++) {
          Integer row = rivals.get(RowKey.of(batch.rows(), version));
          if (row != null && warned.add(putOf[row])) {
            warn.accept(
                "rows of %s take the place of those of %s at the same times, without its flags and adjustments from before their join; if they are a download or corrections of those, revert this put, and put them under that id"
                    .formatted(rows.stationAt(row), batch.rows().stationAt(version)),
                putOf[row]);
          }
        }
      }
    }
  }

  /**
   * Whether a row is stored under another id of the same station at any of the rows' times. Looks
   * up only those keys.
   */
  private static boolean hasRowsUnderOtherIds(StoredVersions store, ObservationBatch rows) {
    Renames renames = store.at().edits().ledger().renames();
    var keys = new TreeSet<RowKey>();
    for (int row = 0; row < rows.rows(); row++) {
      StationKey own = rows.stationAt(row);
      long time = rows.timeMicros()[row];
      if (renames.renamed().contains(own)) {
        renames.idsAt(own, time).stream()
            .filter(id -> !id.equals(own))
            .forEach(id -> keys.add(new RowKey(id, time)));
      }
    }
    if (keys.isEmpty()) {
      return false;
    }
    try (VersionCursor versions = store.of(keys)) {
      return versions.next() != null;
    }
  }

  /** Compares rows as if some cells were not stored. */
  private static PutChanges diff(
      StoredVersions store,
      VersionBatch incoming,
      int[] putOf,
      int puts,
      Map<RowKey, Set<Column>> absent) {
    List<Column> columns = incoming.rows().columns().stream().map(ColumnVector::column).toList();
    try (FoldedCursor stored =
        store.engine().stored(store.at(), new KeyFilter(incoming.rows()), columns)) {
      return PutDiff.diff(
          incoming,
          putOf,
          puts,
          () -> {
            FoldedBatch batch = stored.next();
            return batch == null
                ? null
                : new FoldedBatch(
                    Batches.withoutCells(
                        batch.rows(),
                        column ->
                            row ->
                                absent
                                    .getOrDefault(RowKey.of(batch.rows(), row), Set.of())
                                    .contains(column)),
                    batch.flags());
          });
    }
  }
}
