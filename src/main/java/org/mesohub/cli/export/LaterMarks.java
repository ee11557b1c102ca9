package org.mesohub.cli.export;

import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.QueryResultReader;
import org.mesohub.cli.export.dataset.ExportException;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Sensitivity;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Scope;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.HistoryColumns;

/**
 * Finds values that were marked as indoor or private after a commit. That commit has them under
 * their former variable, so its package would publish them.
 */
final class LaterMarks {
  private final long commit;
  private final Set<String> exported;

  // Of the row whose versions are being read.
  private @Nullable StationKey station;
  private long timeMicros;
  private boolean existed;
  private boolean hasChangedValue;
  private boolean hasNewMarkedValue;

  private LaterMarks(long commit, Set<Column> columns) {
    this.commit = commit;
    this.exported = columns.stream().map(Column::variable).collect(Collectors.toSet());
  }

  /**
   * Throws {@link ExportException} if a row of a query has since changed or lost an exported value,
   * and gained a marked one.
   *
   * @param query of the exported rows, with their commit
   */
  static void requireNone(NodeClient client, QueryRequest query, Set<Column> exported) {
    var history =
        QueryRequest.newBuilder()
            .setSelection(query.getSelection().toBuilder().clearWhere())
            .setScope(Scope.SCOPE_LOCAL)
            .setHistory(true)
            .setDeletions(true);
    try (var result = QueryResultReader.query(client, history.build())) {
      if (result.columns().stream().anyMatch(LaterMarks::isMarked)) {
        var marks = new LaterMarks(query.getAsOfCommit(), exported);
        for (AnswerBatch batch = result.next(); batch != null; batch = result.next()) {
          marks.add(batch);
        }
      }
    }
  }

  private static boolean isMarked(Column column) {
    return Sensitivity.of(column.variable()).isMark();
  }

  /** A stored variable of the weather may be exported under a plain name. */
  private boolean isExported(Column column) {
    return exported.contains(column.variable())
        || Sensitivity.of(column.variable()) == Sensitivity.WEATHER;
  }

  private void add(AnswerBatch batch) {
    var rows = batch.rows();
    var marked =
        rows.columns().stream()
            .filter(one -> isMarked(one.column()) && !isExported(one.column()))
            .toList();
    var shown = rows.columns().stream().filter(one -> isExported(one.column())).toList();
    var deleted =
        rows.columns().stream().filter(one -> one.column().equals(HistoryColumns.DELETED)).toList();
    int[] origin = Objects.requireNonNull(batch.origin());
    for (int row = 0; row < rows.rows(); row++) {
      if (!rows.stationAt(row).equals(station) || rows.timeMicros()[row] != timeMicros) {
        station = rows.stationAt(row);
        timeMicros = rows.timeMicros()[row];
        existed = false;
        hasChangedValue = false;
        hasNewMarkedValue = false;
      }
      boolean isLater = batch.origins().get(origin[row]).commit() > commit;
      boolean isDeleted = false;
      for (ColumnVector cells : deleted) {
        isDeleted |= cells.isPresent(row);
      }
      existed |= !isLater;
      hasChangedValue |= isDeleted && !isLater;
      if (isLater && !isDeleted) {
        for (ColumnVector cells : shown) {
          hasChangedValue |= cells.states()[row] != CellState.ABSENT;
        }
        for (ColumnVector cells : marked) {
          hasNewMarkedValue |= cells.isPresent(row);
        }
      }
      if (existed && hasChangedValue && hasNewMarkedValue) {
        throw new ExportException(
            "commit %d may have values of %s that have since been marked as indoor or private; make the package without --as-of, or leave out the station"
                .formatted(commit, station));
      }
    }
  }
}
