package org.mesohub.storage.segment.chunk;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.segment.codec.EncodeScratch;

/**
 * The numbers that chunk version 5 stores for the present cells of a decimal column: each at the
 * column's largest scale, and less its prediction if there is one.
 *
 * @param numbers lent by the scratch
 * @param extreme null if the numbers are not predicted
 */
@SuppressWarnings("ArrayRecordComponent")
record ScaledDecimals(long[] numbers, @Nullable Extreme extreme) {
  /** For one of a chunk's columns; null if its written digits serve as well. */
  static @Nullable ScaledDecimals of(
      List<ChunkColumn> columns, int position, StationRuns runs, EncodeScratch scratch) {
    ChunkColumn column = columns.get(position);
    Extreme extreme = Extreme.find(columns, position);
    boolean isRescaled =
        column.scale == ChunkColumn.MIXED_SCALES && column.commonScale() != column.scale;
    if (!isRescaled && extreme == null) {
      return null;
    }
    int rows = runs.startMask().length;
    long[] numbers = column.scaled(scratch.longs(rows));
    int count = compact(numbers, column);
    if (extreme != null) {
      long[] predicted = columns.get(extreme.samples()).scaled(scratch.longs(rows));
      extreme.predict(predicted, runs.startMask(), rows);
      boolean gains = isCloser(predicted, numbers, column.presentRow, count);
      for (int cell = 0; gains && cell < count; cell++) {
        numbers[cell] -= predicted[column.presentRow[cell]];
      }
      scratch.give(predicted);
      if (gains) {
        return new ScaledDecimals(numbers, extreme);
      }
    }
    if (!isRescaled) {
      scratch.give(numbers);
      return null;
    }
    return new ScaledDecimals(numbers, null);
  }

  /** Moves the numbers of the rows with a present cell to the front. */
  private static int compact(long[] byRow, ChunkColumn column) {
    for (int cell = 0; cell < column.present; cell++) {
      byRow[cell] = byRow[column.presentRow[cell]];
    }
    return column.present;
  }

  /** Whether the numbers differ from their predictions by fewer bits than from each other. */
  private static boolean isCloser(long[] predicted, long[] numbers, int[] row, int count) {
    long saved = 0;
    for (int cell = 1; cell < count; cell++) {
      saved +=
          Long.numberOfLeadingZeros(Math.abs(numbers[cell] - predicted[row[cell]]))
              - Long.numberOfLeadingZeros(Math.abs(numbers[cell] - numbers[cell - 1]));
    }
    return saved > 0;
  }
}
