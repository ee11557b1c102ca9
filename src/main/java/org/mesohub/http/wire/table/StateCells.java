package org.mesohub.http.wire.table;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import org.mesohub.storage.scan.aggregate.Sums;

/** Columns that carry accumulators in a {@link Spillable#state}, bit for bit. */
final class StateCells {
  private StateCells() {}

  static Cells ofDoubles(int rows, IntToDoubleFunction values) {
    var bits = new long[rows];
    Arrays.setAll(bits, row -> Double.doubleToRawLongBits(values.applyAsDouble(row)));
    return new Cells.Numbers(new byte[rows], bits);
  }

  static double doubleAt(Cells cells, int row) {
    return Double.longBitsToDouble(((Cells.Numbers) cells).unscaled()[row]);
  }

  /** The counts, the sums and what overflowed them. */
  static List<Cells> ofSums(int groups, Sums sums) {
    var counts = new long[groups];
    var digits = new long[groups];
    var scales = new byte[groups];
    var codes = new int[groups];
    var carries = new ArrayList<String>();
    for (int group = 0; group < groups; group++) {
      counts[group] = sums.count(group);
      digits[group] = sums.unscaled(group);
      scales[group] = sums.scale(group);
      BigDecimal carried = sums.carried(group);
      codes[group] = carried == null ? -1 : carries.size();
      if (carried != null) {
        carries.add(carried.toString());
      }
    }
    return List.of(
        new Cells.Numbers(new byte[groups], counts),
        new Cells.Numbers(scales, digits),
        new Cells.Texts(codes, carries.toArray(String[]::new)));
  }

  /**
   * Consumes the columns of {@link #ofSums}.
   *
   * @param groups of each row
   */
  static void mergeSums(Iterator<Cells> columns, int[] groups, Sums into) {
    var counts = (Cells.Numbers) columns.next();
    var sums = (Cells.Numbers) columns.next();
    Cells carries = columns.next();
    for (int row = 0; row < groups.length; row++) {
      into.merge(
          groups[row],
          counts.unscaled()[row],
          sums.unscaled()[row],
          sums.states()[row],
          carries.has(row) ? new BigDecimal(carries.text(row)) : null);
    }
  }

  /**
   * Clears the texts of groups that differ within a state ({@link BufferedRows#uncleared}) or from
   * it.
   */
  static void mergeTexts(
      Cells texts, Cells uncleared, int[] groups, BufferedRows into, int column) {
    for (int row = 0; row < groups.length; row++) {
      if (!uncleared.has(row) || !into.text(groups[row], column).equals(texts.text(row))) {
        into.clear(groups[row], column);
      }
    }
  }
}
