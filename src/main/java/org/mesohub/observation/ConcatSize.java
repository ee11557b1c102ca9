package org.mesohub.observation;

import java.util.HashSet;
import java.util.Set;

/**
 * The size that batches have once they are concatenated: all their rows times the union of their
 * columns, which can be far more than the sum of their sizes. Not thread-safe.
 */
public final class ConcatSize {
  /** Station and time of a row, bytes. */
  private static final int KEY_BYTES = 12;

  /** Objects of a vector and its column, bytes; counted for batches that are not narrow. */
  private static final int COLUMN_BYTES = 256;

  private final Set<Column> columns = new HashSet<>();
  private long rows;
  private long textBytes;

  /** Counts a batch. */
  public void add(ObservationBatch batch) {
    rows += batch.rows();
    for (ColumnVector vector : batch.columns()) {
      columns.add(vector.column());
    }
    textBytes += dictionaryBytes(batch);
  }

  /** Forgets all batches. */
  public void clear() {
    columns.clear();
    rows = 0;
    textBytes = 0;
  }

  public long rows() {
    return rows;
  }

  /** Heap of the concatenated batch, an estimate. */
  public long bytes() {
    return bytes(rows, columns.size()) + textBytes;
  }

  /** {@link #bytes} if another batch were added. */
  public long bytesWith(ObservationBatch batch) {
    return bytes(rows + batch.rows(), columnsWith(batch)) + textBytes + dictionaryBytes(batch);
  }

  /**
   * Whether another batch can be added without exceeding a number of cells, or as many bytes in
   * texts. The first batch always fits, and cells are not limited while the union is narrow.
   */
  public boolean fits(ObservationBatch batch, long cellsMax) {
    if (rows == 0) {
      return true;
    }
    int union = columnsWith(batch);
    return textBytes <= cellsMax * CellLimits.CELL_BYTES
        && (union <= CellLimits.NARROW_COLUMNS_MAX || (rows + batch.rows()) * union <= cellsMax);
  }

  private int columnsWith(ObservationBatch batch) {
    int union = columns.size();
    for (ColumnVector vector : batch.columns()) {
      union += columns.contains(vector.column()) ? 0 : 1;
    }
    return union;
  }

  private static long bytes(long rows, int columns) {
    long objects = columns <= CellLimits.NARROW_COLUMNS_MAX ? 0 : (long) columns * COLUMN_BYTES;
    return rows * (KEY_BYTES + (long) CellLimits.CELL_BYTES * columns) + objects;
  }

  private static long dictionaryBytes(ObservationBatch batch) {
    long bytes = 0;
    for (ColumnVector vector : batch.columns()) {
      if (vector instanceof ColumnVector.Texts texts) {
        for (String text : texts.dictionary()) {
          bytes += CellLimits.TEXT_OVERHEAD_BYTES + text.length();
        }
      }
    }
    return bytes;
  }
}
