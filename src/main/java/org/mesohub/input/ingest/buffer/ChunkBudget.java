package org.mesohub.input.ingest.buffer;

import org.mesohub.observation.CellLimits;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TextLengths;

/**
 * Decides where wide rows, or rows with long texts, end a chunk before its row limit does. Narrow
 * rows with short texts cost nothing. Not thread-safe.
 */
final class ChunkBudget {
  /** Cells of a chunk with up to {@link #COLUMNS_USUAL_MAX} columns: more than an hour of MADIS. */
  private static final long CELLS_MAX = 3 << 19;

  private static final int COLUMNS_USUAL_MAX = 128;

  /** A cell of a wider batch counts this many times: such puts are slow, so more run at once. */
  private static final int WIDE_WEIGHT = 3;

  /** Characters of a chunk beyond the usual length of its rows. */
  private static final long EXCESS_MAX = 1 << 20;

  private long excess;
  private long cells;

  /**
   * Charges rows from {@code from} on until the budget is spent or {@code to} is reached.
   *
   * @return the row after the last one charged; at least one row is always charged
   */
  int charge(ObservationBatch batch, int from, int to) {
    int columns = batch.columns().size();
    long perRow =
        columns <= CellLimits.NARROW_COLUMNS_MAX
            ? 0
            : columns <= COLUMNS_USUAL_MAX ? columns : (long) columns * WIDE_WEIGHT;
    var texts = new TextLengths(batch);
    if (perRow == 0 && texts.isEmpty()) {
      return to;
    }
    int row = from;
    do {
      cells += perRow;
      excess += TextLengths.excess(texts.of(row++));
    } while (row < to && !isSpent());
    return row;
  }

  boolean isSpent() {
    return cells >= CELLS_MAX || excess >= EXCESS_MAX;
  }

  /** Starts the next chunk. */
  void reset() {
    cells = 0;
    excess = 0;
  }
}
