package org.mesohub.format.binary.container;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.mesohub.format.RowSink;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnBuilder;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ConcatSize;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;

/**
 * Joins the small batches of short files, keeping the order of their rows. A put limits its memory
 * by cells, so the fixed cost of one batch per file could exhaust the heap.
 */
final class BatchJoiner {
  /** Rows from which the fixed cost of a batch does not matter. */
  private static final int ROWS = 1_024;

  private final RowSink sink;
  private final int rowsMax;
  private final List<ObservationBatch> pending = new ArrayList<>();
  private final ConcatSize size = new ConcatSize();

  BatchJoiner(RowSink sink, int batchRowsMax) {
    this.sink = sink;
    this.rowsMax = Math.min(ROWS, batchRowsMax);
  }

  void add(ObservationBatch batch) {
    if (size.rows() + batch.rows() > rowsMax || !size.fits(batch, CellLimits.BATCH_CELLS_MAX)) {
      flush();
    }
    if (batch.rows() >= rowsMax) {
      sink.batch(batch);
      return;
    }
    pending.add(batch);
    size.add(batch);
  }

  void flush() {
    if (!pending.isEmpty()) {
      ObservationBatch joined = join((int) size.rows());
      pending.clear();
      size.clear();
      sink.batch(joined);
    }
  }

  private ObservationBatch join(int rows) {
    Map<StationKey, Integer> keys = new LinkedHashMap<>();
    Map<Column, ColumnBuilder> columns = new LinkedHashMap<>();
    var station = new int[rows];
    var timeMicros = new long[rows];
    int first = 0;
    for (ObservationBatch batch : pending) {
      for (int row = 0; row < batch.rows(); row++) {
        station[first + row] = keys.computeIfAbsent(batch.stationAt(row), key -> keys.size());
        timeMicros[first + row] = batch.timeMicros()[row];
      }
      for (ColumnVector cells : batch.columns()) {
        ColumnBuilder into =
            columns.computeIfAbsent(cells.column(), column -> new ColumnBuilder(column, rows));
        for (int row = 0; row < batch.rows(); row++) {
          into.copy(first + row, cells, row);
        }
      }
      first += batch.rows();
    }
    return new ObservationBatch(
        rows,
        List.copyOf(keys.keySet()),
        station,
        timeMicros,
        columns.values().stream().map(column -> column.vector(rows)).toList());
  }
}
