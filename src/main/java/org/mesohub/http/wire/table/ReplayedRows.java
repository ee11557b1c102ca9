package org.mesohub.http.wire.table;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the input rows of groups whose state is on disk, for {@link
 * Spillable.Combining#REPLAY}. A Bloom filter finds them; a false positive only spills a group's
 * rows in place of its state.
 */
final class ReplayedRows {
  private static final int HASHES = 4;

  private final List<Grouping.Key> keys;

  /** A key has all its bits in one word. */
  private final long[] filter;

  private @Nullable BufferedRows held;

  /**
   * @param filterCells memory for the filter
   */
  ReplayedRows(List<Grouping.Key> keys, long filterCells) {
    this.keys = keys;
    this.filter = new long[(int) (1 + filterCells * RowFunction.CELL_BYTES / Long.BYTES)];
  }

  /** Notes the keys of a state that is spilled. */
  void spilled(Rows state) {
    var order = new RowOrder(state, keys);
    for (int row = 0; row < state.count(); row++) {
      long hash = order.hash(row);
      filter[word(hash)] |= bits(hash);
    }
  }

  /** Keeps the rows whose keys may have been spilled, and returns the others. */
  Rows divert(Rows rows) {
    var order = new RowOrder(rows, keys);
    var others = new int[rows.count()];
    int count = 0;
    for (int row = 0; row < rows.count(); row++) {
      long hash = order.hash(row);
      if ((bits(hash) & ~filter[word(hash)]) != 0) {
        others[count++] = row;
      } else {
        held = held == null ? BufferedRows.like(rows) : held;
        held.add(rows, row);
      }
    }
    return count == rows.count() ? rows : rows.gather(others, count);
  }

  /** Moves the rows kept to a new run. */
  void spill(SpilledRuns runs) {
    if (held != null) {
      runs.add(RowOrder.sort(held.rowsHeld(), keys, false), false);
      held = null;
    }
  }

  /** Of the rows kept, as {@link RowFunction#cells}. */
  long cells() {
    return held == null ? 0 : held.cells();
  }

  long filterCells() {
    return (long) filter.length * Long.BYTES / RowFunction.CELL_BYTES;
  }

  private int word(long hash) {
    return (int) (((hash >>> Integer.SIZE) * filter.length) >>> Integer.SIZE);
  }

  private static long bits(long hash) {
    long bits = 0;
    for (int i = 0; i < HASHES; i++) {
      bits |= 1L << ((hash >>> (6 * i)) & 63);
    }
    return bits;
  }
}
