package org.mesohub.web.table;

import java.util.List;
import java.util.stream.IntStream;

/** The sort keys of some rows; missing numbers come last, missing texts first. */
final class RowOrder {
  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

  private final Cells[] cells;

  /** By key, the rounded value of each row; empty for texts. */
  private final double[][] values;

  RowOrder(Rows rows, List<Grouping.Key> keys) {
    this.cells = new Cells[keys.size()];
    this.values = new double[keys.size()][];
    for (int i = 0; i < cells.length; i++) {
      Grouping.Key key = keys.get(i);
      cells[i] = rows.cells().get(key.index());
      values[i] = new double[cells[i] instanceof Cells.Texts ? 0 : rows.count()];
      for (int row = 0; row < values[i].length; row++) {
        values[i][row] = Grouping.value(key, cells[i], row) + 0.0;
      }
    }
  }

  /** All rows, sorted; equal ones stay in their order. */
  static Rows sort(Rows rows, List<Grouping.Key> keys, boolean descending) {
    if (keys.isEmpty()) {
      return rows;
    }
    var own = new RowOrder(rows, keys);
    int[] order =
        IntStream.range(0, rows.count())
            .boxed()
            .sorted((a, b) -> descending ? own.compare(b, own, a) : own.compare(a, own, b))
            .mapToInt(Integer::intValue)
            .toArray();
    return rows.gather(order, order.length);
  }

  /** Compares a row with one of other rows that have the same keys. */
  int compare(int row, RowOrder other, int otherRow) {
    for (int i = 0; i < cells.length; i++) {
      int order =
          cells[i] instanceof Cells.Texts texts
              ? texts.text(row).compareTo(other.cells[i].text(otherRow))
              : Double.compare(values[i][row], other.values[i][otherRow]);
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  /** Equal for rows that compare as equal. */
  long hash(int row) {
    long hash = 0;
    for (int i = 0; i < cells.length; i++) {
      hash +=
          cells[i] instanceof Cells.Texts texts
              ? texts.text(row).hashCode()
              : Double.doubleToLongBits(values[i][row]);
      hash = (hash ^ (hash >>> 32)) * GOLDEN_RATIO;
      hash ^= hash >>> 29;
    }
    return hash;
  }
}
