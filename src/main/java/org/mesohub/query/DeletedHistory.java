package org.mesohub.query;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.segment.RevertDiff;
import org.mesohub.segment.Tombstone;
import org.mesohub.segment.VersionBatch;
import org.pcollections.TreePVector;

/**
 * A history that includes deleted and reverted versions, and marks them.
 *
 * @param deletions those that the versions were read without, in commit order
 */
record DeletedHistory(Answer versions, List<Tombstone> deletions) implements Answer {
  /** Deletions up to the floor stay in effect, since compaction may have removed their rows. */
  static Answer open(QueryEngine engine, CatalogueState at, Query query, long commit) {
    if (!query.history()) {
      throw new InvalidQueryException("deletions are shown only in a history: request both");
    }
    List<Tombstone> expired =
        at.tombstones().stream().filter(t -> t.commit() <= at.floor()).toList();
    return new DeletedHistory(
        engine.open(at.withTombstones(TreePVector.from(expired)), query.withDeletions(false)),
        at.tombstones().stream()
            .filter(t -> t.commit() > at.floor() && t.commit() <= commit)
            .filter(t -> !t.range().intersect(query.selection().range()).isEmpty())
            .toList());
  }

  @Override
  public AnswerHeader header() {
    List<Column> columns = new ArrayList<>(versions.header().columns());
    columns.add(0, HistoryColumns.DELETED);
    return new AnswerHeader(versions.header().commit(), columns);
  }

  @Override
  public @Nullable AnswerBatch next() {
    AnswerBatch batch = versions.next();
    if (batch == null) {
      return null;
    }
    ObservationBatch rows = batch.rows();
    var all = new VersionBatch(rows, batch.origins(), Objects.requireNonNull(batch.origin()));
    var commits = new long[rows.rows()];
    var states = new byte[rows.rows()];
    Arrays.fill(states, CellState.ABSENT);
    for (Tombstone deletion : deletions) {
      for (int row : RevertDiff.hidden(all, List.of(deletion)).stream().toArray()) {
        if (states[row] == CellState.ABSENT) {
          states[row] = 0;
          commits[row] = deletion.commit();
        }
      }
    }
    List<ColumnVector> columns = new ArrayList<>(rows.columns());
    columns.add(0, new ColumnVector.Decimals(HistoryColumns.DELETED, rows.rows(), states, commits));
    return new AnswerBatch(
        new ObservationBatch(
            rows.rows(), rows.stations(), rows.station(), rows.timeMicros(), columns),
        batch.flags(),
        batch.origins(),
        batch.origin(),
        batch.sources());
  }

  @Override
  public AnswerSources sources() {
    return versions.sources();
  }

  @Override
  public void close() {
    versions.close();
  }
}
