package org.mesohub.storage.scan;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;

/**
 * The cells of a batch whose values {@link Quality#REMOVE} has left out. They travel with the rows,
 * so that they are counted after the last step that drops rows or columns. Only the maker of a
 * batch adds to them.
 */
public final class RemovedCells {
  /** By column of the result; a column without such cells has no entry. */
  private final Map<Column, BitSet> rows = new HashMap<>();

  /**
   * Adds the cells that have a value before a review, and none after it.
   *
   * @param offset the position in the batch of the first of these cells
   */
  public void add(
      Column column, ColumnVector stored, ColumnVector reviewed, int count, int offset) {
    byte[] before = stored.states();
    byte[] after = reviewed.states();
    for (int row = 0; row < count; row++) {
      int same = Arrays.mismatch(before, row, count, after, row, count);
      if (same < 0) {
        return;
      }
      row += same;
      if (before[row] >= 0 && after[row] < 0) {
        add(column, offset + row);
      }
    }
  }

  /** Adds those of a batch whose rows begin at an offset in this one. */
  public void add(RemovedCells part, int offset) {
    part.rows.forEach((column, some) -> some.stream().forEach(row -> add(column, offset + row)));
  }

  private void add(Column column, int row) {
    rows.computeIfAbsent(column, absent -> new BitSet()).set(row);
  }

  /** Those of the rows at some positions, in the order given. */
  RemovedCells gather(int[] picks) {
    var picked = new RemovedCells();
    rows.forEach((column, some) -> {
      for (int at = 0; at < picks.length; at++) {
        if (some.get(picks[at])) {
          picked.add(column, at);
        }
      }
    });
    return picked;
  }

  /** The rows with such a cell in some columns. */
  BitSet rows(Predicate<Column> columns) {
    var all = new BitSet();
    rows.forEach((column, some) -> {
      if (columns.test(column)) {
        all.or(some);
      }
    });
    return all;
  }

  /**
   * Counts those that a batch shows as missing: not the withheld ones, nor those filled in since.
   */
  long count(ObservationBatch batch) {
    if (rows.isEmpty()) {
      return 0;
    }
    long count = 0;
    for (ColumnVector cells : batch.columns()) {
      BitSet some = rows.get(cells.column());
      if (some != null) {
        count += some.stream().filter(row -> cells.states()[row] == CellState.MISSING).count();
      }
    }
    return count;
  }
}
