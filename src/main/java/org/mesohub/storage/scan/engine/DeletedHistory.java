package org.mesohub.storage.scan.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.HistoryColumns;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.segment.RevertDiff;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.storage.segment.VersionBatch;
import org.pcollections.TreePVector;

/**
 * Lets a history include deleted and reverted versions, and marks them.
 *
 * @param state without the deletions that are shown
 * @param deletions those, in commit order
 */
record DeletedHistory(CatalogueState state, List<Tombstone> deletions) {
  /** Deletions up to the floor stay in effect, since compaction may have removed their rows. */
  static DeletedHistory of(CatalogueState at, Query query, long commit) {
    if (!query.history()) {
      throw new InvalidQueryException("deletions are shown only in a history: request both");
    }
    List<Tombstone> expired =
        at.tombstones().stream().filter(t -> t.commit() <= at.floor()).toList();
    return new DeletedHistory(
        at.withTombstones(TreePVector.from(expired)),
        at.tombstones().stream()
            .filter(t -> t.commit() > at.floor() && t.commit() <= commit)
            .filter(t -> !t.range().intersect(query.selection().range()).isEmpty())
            .toList());
  }

  /** Adds {@link HistoryColumns#DELETED} to versions under their stored ids. */
  VersionBatch mark(VersionBatch versions) {
    ObservationBatch rows = versions.rows();
    var commits = new long[rows.rows()];
    var states = new byte[rows.rows()];
    Arrays.fill(states, CellState.ABSENT);
    for (Tombstone deletion : deletions) {
      for (int row : RevertDiff.hidden(versions, List.of(deletion)).stream().toArray()) {
        if (states[row] == CellState.ABSENT) {
          states[row] = 0;
          commits[row] = deletion.commit();
        }
      }
    }
    List<ColumnVector> columns = new ArrayList<>(rows.columns());
    columns.removeIf(cells -> cells.column().equals(HistoryColumns.DELETED));
    columns.add(new ColumnVector.Decimals(HistoryColumns.DELETED, rows.rows(), states, commits));
    return new VersionBatch(rows.withColumns(columns), versions.origins(), versions.origin());
  }
}
