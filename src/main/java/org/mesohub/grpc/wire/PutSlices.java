package org.mesohub.grpc.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.Batches;

/**
 * The rows of one batch message of a put, decoded a slice at a time: a cell takes a byte or nothing
 * on the wire, and nine bytes in memory. Fails as INVALID like {@link BatchCodec}. Used by one
 * thread at a time.
 */
public final class PutSlices {
  /** Most cells per slice. */
  private static final int CELLS_MAX = 1 << 20;

  private final List<Column> columns;
  private final List<MessageBytes> cells;

  /** All rows; its columns are not decoded where {@link #cells} has them. */
  private final ObservationBatch allRows;

  /** Whether a missing cell may be a stored value that a read has removed. */
  private final boolean isReviewed;

  private int next;

  /**
   * @param batch a serialized {@code ColumnBatch}
   * @param columns the columns of the put's header
   */
  public PutSlices(MessageBytes batch, List<Column> columns) {
    this.columns = columns;
    WireBatch wire =
        (long) columns.size() * BatchCodec.ROWS_MAX <= CELLS_MAX
            ? null
            : WireBatch.withoutColumns(batch, columns.size());
    if (wire == null || (long) wire.rows * columns.size() <= CELLS_MAX) {
      this.cells = List.of();
      wire = WireBatch.of(batch, columns.size());
      this.allRows = BatchCodec.rows(wire, columns);
    } else {
      BatchCodec.checkPut(wire);
      this.cells = wire.cells;
      this.allRows = BatchDecoder.keys(wire, columns);
    }
    this.isReviewed = wire.isReviewed;
  }

  /** Whether rows are left after the first call of {@link #next}. */
  public boolean hasMore() {
    return next < allRows.rows();
  }

  /** The next slice; the first one of a batch without rows is empty. */
  public ObservationBatch next() {
    ObservationBatch slice = nextAsSent();
    return isReviewed ? slice.withoutMissing() : slice;
  }

  private ObservationBatch nextAsSent() {
    if (cells.isEmpty()) {
      next = allRows.rows();
      return allRows;
    }
    int from = next;
    next = Math.min(allRows.rows(), from + CELLS_MAX / columns.size());
    int[] rows = IntStream.range(from, next).toArray();
    var vectors = new ArrayList<ColumnVector>(columns.size());
    for (int i = 0; i < columns.size(); i++) {
      var read = new WireCells(allRows.rows());
      WireReader.read(cells.get(i), read);
      vectors.add(
          Batches.gather(
              CellsDecoder.vector(read, columns.get(i), allRows.rows(), "batch.columns[" + i + "]"),
              rows));
    }
    ObservationBatch keys = Batches.slice(allRows, from, next);
    return keys.withColumns(vectors);
  }
}
