package org.mesohub.format.read;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnBuilder;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;

/**
 * Collects rows into batches for a sink. A row is filled in place and counts only once {@link
 * #endRow} is called, so that a row that proves bad half way needs no undoing. Arrays start small
 * and grow, so that a put of one row costs little.
 */
public final class BatchFiller {
  private static final int CAPACITY_FIRST = 64;

  /** Arrays grow by this factor. */
  private static final int GROWTH = 4;

  /** Most cells of a batch, so that rows of a hundred columns take no more room than others. */
  private static final int CELLS_MAX = 1 << 20;

  /** Heap of the distinct texts at which a batch is full, bytes. */
  private static final int TEXT_BYTES_MAX = 4 << 20;

  /** With more columns than this, a batch is smaller and omits those without a cell. */
  private static final int COLUMNS_LISTED_MAX = 128;

  private final int rowsMax;
  private final RowSink sink;
  private final Map<Column, Integer> columnIndex = new HashMap<>();
  private ColumnBuilder[] cells = new ColumnBuilder[0];
  private int capacity;

  /** Rows that the next arrays have room for at first. */
  private int capacityNext = CAPACITY_FIRST;

  /** Rows at which a batch is full; falls as columns are added. */
  private int rowsFull;

  private long textBytes;
  private int row;

  /** Whether the current row was begun and not ended, so that it may hold cells of a bad line. */
  private boolean begun;

  private int[] station = new int[0];
  private long[] timeMicros = new long[0];

  /** Stations of the rows. */
  public final StationInterner stations;

  public BatchFiller(ReaderOptions options, RowSink sink) {
    this.rowsMax = options.batchRowsMax();
    this.rowsFull = rowsMax;
    this.sink = sink;
    this.stations = new StationInterner(options.stations());
  }

  /**
   * Position of a column, added when new. Adding one may hand the completed rows over, so the
   * station of the current row must be interned afterwards.
   *
   * @throws FormatException when the input has too many columns
   */
  public int column(Column column) {
    Integer known = columnIndex.get(column);
    if (known != null) {
      return known;
    }
    int index = cells.length;
    checkColumns(index + 1);
    int cellsMax = index < COLUMNS_LISTED_MAX ? CELLS_MAX : CellLimits.BATCH_CELLS_MAX;
    rowsFull = Math.min(rowsMax, Integer.highestOneBit(cellsMax / (index + 1)));
    if (capacity > rowsFull) {
      shrink();
    }
    cells = Arrays.copyOf(cells, index + 1);
    cells[index] = new ColumnBuilder(column, capacity);
    columnIndex.put(column, index);
    return index;
  }

  /** Throws {@link FormatException} when a put may not have this many columns. */
  public static void checkColumns(int count) {
    if (count > CellLimits.PUT_COLUMNS_MAX) {
      throw new FormatException(CellLimits.tooManyPutColumns(count));
    }
  }

  /** Hands the completed rows over and moves the current row into shorter arrays. */
  private void shrink() {
    ColumnBuilder[] before = cells.clone();
    int current = begun ? row : -1;
    flush();
    capacity = 0;
    Arrays.setAll(cells, i -> new ColumnBuilder(before[i].column(), 0));
    if (current >= 0) {
      grow();
      for (int i = 0; i < cells.length; i++) {
        cells[i].copy(0, before[i], current);
      }
      begun = true;
    }
  }

  /** Makes room for a row in which every cell is absent so far. */
  public void startRow() {
    if (textBytes >= TEXT_BYTES_MAX) {
      dropRejectedTexts();
    }
    if (row == capacity) {
      grow();
    }
    if (begun) {
      for (ColumnBuilder c : cells) {
        c.absent(row);
      }
    }
    begun = true;
  }

  /**
   * Drops the texts of rejected rows, which would otherwise pile up in a batch that never fills.
   */
  private void dropRejectedTexts() {
    begun = false;
    shrink();
    textBytes = 0;
  }

  public void decimal(int column, long unscaled, int state) {
    cells[column].decimal(row, unscaled, state);
  }

  public void float32(int column, float value) {
    cells[column].float32(row, value);
  }

  public void text(int column, String value) {
    ColumnBuilder builder = cells[column];
    long before = builder.textBytes();
    builder.text(row, value);
    textBytes += builder.textBytes() - before;
  }

  public void missing(int column) {
    cells[column].missing(row);
  }

  /** Makes the current row count; hands the batch over when it is full. */
  public void endRow(int stationIndex, long micros) {
    station[row] = stationIndex;
    timeMicros[row] = micros;
    begun = false;
    row++;
    if (row >= rowsFull || textBytes >= TEXT_BYTES_MAX) {
      flush();
    }
  }

  /** The same by ids as {@link StationInterner#intern} takes them; returns their fault, if any. */
  public @Nullable String endRow(
      byte[] b, int id, int idEnd, int network, int networkEnd, long micros) {
    int index = stations.intern(b, id, idEnd, network, networkEnd);
    if (index < 0) {
      return stations.error();
    }
    endRow(index, micros);
    return null;
  }

  /** Hands over the rows so far, if any. */
  public void flush() {
    if (row == 0) {
      return;
    }
    List<ColumnVector> vectors = new ArrayList<>(cells.length);
    for (int i = 0; i < cells.length; i++) {
      // An omitted column keeps its arrays for the next batch.
      if (cells.length <= COLUMNS_LISTED_MAX || !cells[i].isEmptyThrough(row)) {
        vectors.add(cells[i].vector(row));
        cells[i] = new ColumnBuilder(cells[i].column(), 0);
      }
    }
    var batch = new ObservationBatch(row, stations.take(), station, timeMicros, vectors);
    capacityNext = capacity;
    row = 0;
    release();
    sink.batch(batch);
  }

  /** The arrays belong to the batch now; others are made when another row comes. */
  private void release() {
    capacity = 0;
    begun = false;
    station = new int[0];
    timeMicros = new long[0];
    textBytes = 0;
  }

  private void grow() {
    capacity = Math.min(rowsFull, Math.max(capacityNext, capacity * GROWTH));
    station = Arrays.copyOf(station, capacity);
    timeMicros = Arrays.copyOf(timeMicros, capacity);
    for (ColumnBuilder c : cells) {
      c.grow(capacity);
    }
  }
}
