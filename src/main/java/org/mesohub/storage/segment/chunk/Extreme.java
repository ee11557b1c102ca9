package org.mesohub.storage.segment.chunk;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.storage.segment.codec.ByteReader;
import org.mesohub.storage.segment.codec.ByteWriter;

/**
 * Predicts a column of maxima or minima from the samples of its variable. The extreme of an
 * interval is usually at or near one of the two samples that bound it.
 *
 * @param samples the position of that column in the chunk
 */
record Extreme(int samples, boolean isMaximum) {
  private static final String MAXIMUM = "_maximum";
  private static final String MINIMUM = "_minimum";

  /** For one of a chunk's columns; null unless an earlier one has its samples at the same scale. */
  static @Nullable Extreme find(List<ChunkColumn> columns, int position) {
    ChunkColumn cells = columns.get(position);
    Column column = cells.column;
    boolean isMaximum = column.variable().endsWith(MAXIMUM);
    if (!isExtreme(column) || cells.commonScale() == ChunkColumn.MIXED_SCALES) {
      return null;
    }
    String suffix = isMaximum ? MAXIMUM : MINIMUM;
    for (int other = 0; other < position; other++) {
      Column samples = columns.get(other).column;
      if (column.variable().equals(samples.variable() + suffix)
          && !isExtreme(samples)
          && samples.level().equals(column.level())
          && samples.sensor() == column.sensor()
          && samples.unit().equals(column.unit())
          && columns.get(other).commonScale() == cells.commonScale()) {
        return new Extreme(other, isMaximum);
      }
    }
    return null;
  }

  private static boolean isExtreme(Column column) {
    return column.variable().endsWith(MAXIMUM) || column.variable().endsWith(MINIMUM);
  }

  /**
   * Replaces each sample by the prediction for its row.
   *
   * @param numbers per row, the stored number of the sample; 0 for none
   * @param startMask per row, all bits if it starts a run of its station, and else none
   */
  void predict(long[] numbers, byte[] startMask, int rows) {
    long previous = 0;
    for (int row = 0; row < rows; row++) {
      long sample = numbers[row];
      long before = (sample & startMask[row]) | (previous & ~(long) startMask[row]);
      numbers[row] = isMaximum ? Math.max(sample, before) : Math.min(sample, before);
      previous = sample;
    }
  }

  void write(ByteWriter meta) {
    meta.varint(2 * samples + (isMaximum ? 1 : 0));
  }

  /** For the column at a position. */
  static Extreme read(ByteReader meta, int position) {
    int code = meta.varint(0, 2 * position - 1, "a column of samples");
    return new Extreme(code / 2, code % 2 == 1);
  }
}
