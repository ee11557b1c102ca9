package org.mesohub.http.wire.table;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The sort keys of some rows; missing numbers come last, missing texts first. */
final class RowOrder {
  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;
  private static final int DIGIT_MASK = (1 << 11) - 1;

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
    var order = new int[rows.count()];
    Arrays.setAll(order, row -> row);
    // The rows of a station often come in order, so that a sort by the first key is enough.
    if (own.cells[0] instanceof Cells.Texts) {
      order = own.sortBy(0, order, descending);
    }
    boolean isSorted = true;
    for (int i = 1; isSorted && i < order.length; i++) {
      int step = own.compare(order[i - 1], own, order[i]);
      isSorted = descending ? step >= 0 : step <= 0;
    }
    for (int key = keys.size() - 1; !isSorted && key >= 0; key--) {
      order = own.sortBy(key, order, descending);
    }
    return rows.gather(order, order.length);
  }

  /** A stable radix sort of some rows by one key, in the digits in which its values differ. */
  private int[] sortBy(int key, int[] rows, boolean descending) {
    long[] bits = bits(key, rows, descending);
    long differing = 0;
    for (long one : bits) {
      differing |= one ^ bits[0];
    }
    int[] order = rows;
    var sortedOrder = new int[rows.length];
    var sortedBits = new long[rows.length];
    while (differing != 0) {
      int shift = Long.numberOfTrailingZeros(differing);
      differing &= ~((long) DIGIT_MASK << shift);
      var starts = new int[DIGIT_MASK + 2];
      for (long one : bits) {
        starts[((int) (one >>> shift) & DIGIT_MASK) + 1]++;
      }
      for (int digit = 1; digit < starts.length; digit++) {
        starts[digit] += starts[digit - 1];
      }
      for (int i = 0; i < bits.length; i++) {
        int to = starts[(int) (bits[i] >>> shift) & DIGIT_MASK]++;
        sortedBits[to] = bits[i];
        sortedOrder[to] = order[i];
      }
      long[] freeBits = bits;
      bits = sortedBits;
      sortedBits = freeBits;
      int[] freeOrder = order;
      order = sortedOrder;
      sortedOrder = freeOrder;
    }
    return order;
  }

  /** For some rows, unsigned numbers that ascend in the wanted order of one key. */
  private long[] bits(int key, int[] rows, boolean descending) {
    long flip = descending ? Long.MAX_VALUE : Long.MIN_VALUE;
    var bits = new long[rows.length];
    if (cells[key] instanceof Cells.Texts texts) {
      String[] sorted =
          Stream.concat(Stream.of(""), Stream.of(texts.dictionary)).sorted().toArray(String[]::new);
      var ranks = new int[sorted.length];
      Arrays.setAll(ranks, i -> Arrays.binarySearch(sorted, i == 0 ? "" : texts.dictionary[i - 1]));
      for (int i = 0; i < rows.length; i++) {
        bits[i] = ranks[texts.codes[rows[i]] + 1] ^ flip;
      }
    } else {
      for (int i = 0; i < rows.length; i++) {
        bits[i] = Grouping.sortable(values[key][rows[i]]) ^ flip;
      }
    }
    return bits;
  }

  /** Compares a row with one of other rows that have the same keys. */
  int compare(int row, RowOrder other, int otherRow) {
    for (int i = 0; i < cells.length; i++) {
      int order =
          cells[i] instanceof Cells.Texts texts
              ? compare(texts.text(row), other.cells[i].text(otherRow))
              : Double.compare(values[i][row], other.values[i][otherRow]);
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  @SuppressWarnings("ReferenceEquality") // neighbouring rows share a dictionary's text
  private static int compare(String text, String other) {
    return text == other ? 0 : text.compareTo(other);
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
