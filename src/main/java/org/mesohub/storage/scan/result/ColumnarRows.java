package org.mesohub.storage.scan.result;

import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueRange;

/** Column-wise access to the cells and keys of some rows. */
public interface ColumnarRows {
  /** The cells of a column; null when all are absent. */
  @Nullable ColumnVector column(Column column);

  /** Bounds on a column's stored numbers, each rounded to a float; null if they are not known. */
  default @Nullable ValueRange bounds(Column column) {
    return null;
  }

  /** As {@link #column}, but decimals may have more trailing zeros, if that is cheaper. */
  default @Nullable ColumnVector numbers(Column column) {
    return column(column);
  }

  StationKey stationAt(int row);

  /** Per row a number that is equal for the same station. */
  int[] station();

  /** The time of each row. */
  long[] timeMicros();
}
