package org.mesohub.federation.overflow;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.EmptyVectors;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.Sorter;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/**
 * Regroups the rows of a put into batches of fixed size with all columns, however they arrive, so
 * that the receiver recognizes a retried put by its content, also after a change of leader. Not
 * thread-safe.
 */
final class RowRebatcher implements AutoCloseable {
  private final VersionCursor rows;
  private final List<Column> columns;
  private final int batchRows;
  private final Deque<ObservationBatch> buffered = new ArrayDeque<>();
  private int bufferedRows;

  /**
   * @param rows in key order
   * @param columns the union of the columns of all rows
   * @param batchRows rows per batch, except the last; reduced if there are many columns
   */
  RowRebatcher(VersionCursor rows, List<Column> columns, int batchRows) {
    this.rows = rows;
    this.columns = columns;
    this.batchRows = CellLimits.batchRows(columns.size(), batchRows);
  }

  /** The next batch, null at the end. */
  @Nullable ObservationBatch next() {
    while (bufferedRows < batchRows) {
      VersionBatch more = rows.next();
      if (more == null) {
        break;
      }
      buffered.add(more.rows());
      bufferedRows += more.rows().rows();
    }
    List<ObservationBatch> parts = new ArrayList<>();
    int needed = Math.min(bufferedRows, batchRows);
    bufferedRows -= needed;
    while (needed > 0) {
      ObservationBatch first = buffered.remove();
      if (first.rows() > needed) {
        buffered.addFirst(Batches.slice(first, needed, first.rows()));
        first = Batches.slice(first, 0, needed);
      }
      parts.add(first);
      needed -= first.rows();
    }
    return parts.isEmpty() ? null : withAllColumns(Sorter.concat(parts));
  }

  private ObservationBatch withAllColumns(ObservationBatch batch) {
    Map<Column, ColumnVector> present = new HashMap<>();
    batch.columns().forEach(cells -> present.put(cells.column(), cells));
    List<ColumnVector> all = new ArrayList<>();
    for (Column column : columns) {
      ColumnVector cells = present.get(column);
      all.add(cells == null ? EmptyVectors.absent(column, batch.rows()) : cells);
    }
    return batch.withColumns(all);
  }

  @Override
  public void close() {
    rows.close();
  }
}
