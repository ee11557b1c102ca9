package org.mesohub.http.wire.pages;

import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which rows of a long series a picture needs: of each interval the first, and those with the least
 * and the greatest value of each column, so that no peak is lost.
 */
final class Thinning {
  private final List<List<@Nullable Object>> columns;
  private final int[] least;
  private final int[] greatest;
  private final BitSet kept = new BitSet();

  private Thinning(List<List<@Nullable Object>> columns) {
    this.columns = columns;
    this.least = new int[columns.size()];
    this.greatest = new int[columns.size()];
  }

  /**
   * Positions of the rows, ascending.
   *
   * @param times of all rows, ascending
   * @param columns cells of all rows; what is no number does not count
   */
  static int[] rows(List<Long> times, List<List<@Nullable Object>> columns, long intervalMicros) {
    var thinning = new Thinning(columns);
    long current = Long.MIN_VALUE;
    for (int row = 0; row < times.size(); row++) {
      long interval = Math.floorDiv(times.get(row), intervalMicros);
      if (interval != current) {
        thinning.end();
        thinning.kept.set(row);
        current = interval;
      }
      thinning.add(row);
    }
    thinning.end();
    return thinning.kept.stream().toArray();
  }

  private void add(int row) {
    for (int i = 0; i < least.length; i++) {
      List<@Nullable Object> cells = columns.get(i);
      if (cells.get(row) instanceof Double value) {
        if (least[i] < 0 || value < number(cells, least[i])) {
          least[i] = row;
        }
        if (greatest[i] < 0 || value > number(cells, greatest[i])) {
          greatest[i] = row;
        }
      }
    }
  }

  private static double number(List<@Nullable Object> cells, int row) {
    return cells.get(row) instanceof Double value ? value : Double.NaN;
  }

  private void end() {
    for (int i = 0; i < least.length; i++) {
      if (least[i] >= 0 && greatest[i] >= 0) {
        kept.set(least[i]);
        kept.set(greatest[i]);
      }
      least[i] = -1;
      greatest[i] = -1;
    }
  }
}
