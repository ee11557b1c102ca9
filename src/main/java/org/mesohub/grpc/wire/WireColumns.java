package org.mesohub.grpc.wire;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;

/**
 * The columns of a received batch, validated but decoded lazily, so that a forwarded batch is not
 * decoded and encoded again. Used by one thread at a time.
 */
final class WireColumns extends AbstractList<ColumnVector> implements RandomAccess {
  /** The decoded keys of the batch. */
  @SuppressWarnings("ArrayRecordComponent")
  record Keys(List<StationKey> stations, int[] station, long[] timeMicros) {
    /** Whether rows have these keys, unchanged. */
    @SuppressWarnings("ReferenceEquality")
    private boolean matches(ObservationBatch rows) {
      return rows.stations() == stations
          && rows.station() == station
          && rows.timeMicros() == timeMicros;
    }
  }

  final int messageBytes;
  private final List<Column> columns;
  private final List<MessageBytes> cells;
  private final int rows;
  private final Keys keys;
  private final @Nullable MessageBytes station;
  private final @Nullable MessageBytes timeDelta;
  private final @Nullable ColumnVector[] decoded;

  /** Validates the columns; fails as INVALID. */
  WireColumns(List<Column> columns, WireBatch batch, Keys keys) {
    this.messageBytes = batch.messageBytes;
    this.columns = columns;
    this.cells = new ArrayList<>(batch.cells);
    this.rows = batch.rows;
    this.keys = keys;
    this.station = batch.stationField;
    this.timeDelta = batch.timeField;
    this.decoded = new ColumnVector[columns.size()];
    for (int i = 0; i < decoded.length; i++) {
      if (!PassThroughCheck.canForward(cells.get(i), columns.get(i), rows)) {
        get(i);
      }
    }
  }

  /** Returns a column's encoded cells; null if the row count differs from the received one. */
  @Nullable MessageBytes cells(int index, int count) {
    return count == rows ? cells.get(index) : null;
  }

  /**
   * Returns the packed station indices as received; null if they cannot be reused for the given
   * rows.
   */
  @Nullable MessageBytes station(ObservationBatch batch) {
    return batch.rows() == rows && keys.matches(batch) ? station : null;
  }

  /**
   * Returns the packed time deltas as received; null if they cannot be reused for the given rows.
   */
  @Nullable MessageBytes timeDelta(ObservationBatch batch) {
    return batch.rows() == rows && keys.matches(batch) ? timeDelta : null;
  }

  @Override
  public ColumnVector get(int index) {
    ColumnVector known = decoded[index];
    if (known == null) {
      var read = new WireCells(rows);
      WireReader.read(cells.get(index), read);
      known = CellsDecoder.vector(read, columns.get(index), rows, "batch.columns[" + index + "]");
      decoded[index] = known;
    }
    return known;
  }

  @Override
  public int size() {
    return columns.size();
  }
}
