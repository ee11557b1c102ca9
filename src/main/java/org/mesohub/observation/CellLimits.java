package org.mesohub.observation;

import java.util.Locale;

/**
 * Limits on columns and cells. A batch holds a cell for every row of every column, set or not, so
 * its memory is rows times columns; code that builds batches bounds that product.
 */
public final class CellLimits {
  /** Distinct columns of one put; as many as a chunk holds. */
  public static final int PUT_COLUMNS_MAX = 4_096;

  /** Columns of a query result. */
  public static final int RESULT_COLUMNS_MAX = 16_384;

  /** Up to this many columns, the row limits alone bound a batch. */
  public static final int NARROW_COLUMNS_MAX = 32;

  /** Cells of a batch that is not narrow, unless one key needs more: about 3.5 MB. */
  public static final int BATCH_CELLS_MAX = 96 * 4_096;

  /** Heap of a cell: its state and its value, bytes. */
  public static final int CELL_BYTES = 9;

  /** Heap of a dictionary entry apart from its characters, bytes. */
  public static final int TEXT_OVERHEAD_BYTES = 48;

  private CellLimits() {}

  /** Rows of a batch with this many columns: at least 1, at most {@code rowsMax}. */
  public static int batchRows(int columns, int rowsMax) {
    return columns <= NARROW_COLUMNS_MAX
        ? rowsMax
        : Math.max(1, Math.min(rowsMax, BATCH_CELLS_MAX / columns));
  }

  /** Error message for a put that has reached {@code count} columns, more than the limit. */
  public static String tooManyPutColumns(int count) {
    return String.format(
        Locale.ROOT,
        "the put has at least %,d distinct columns, and the limit is %,d; nothing was stored: check"
            + " that variable names do not contain station ids or times, or split the input by"
            + " variables",
        count,
        PUT_COLUMNS_MAX);
  }
}
