package org.mesohub.http.wire.table;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A stable sort that keeps, of each group, little more than its first rows up to a limit. */
final class TopRows implements Spillable {
  /** Fewer rows are not worth a sort. */
  private static final int PRUNE_ROWS_MIN = 1_024;

  private final String name;
  private final List<TableColumn> columns;
  private final List<Grouping.Key> keys;
  private final Grouping grouping;
  private final int limit;
  private BufferedRows held;
  private int pruneRows = PRUNE_ROWS_MIN;

  /** The rows that the last pruning kept; null before the first. */
  private @Nullable RowOrder kept;

  /** By group, the position of its last row in {@link #kept}; -1 below the limit. */
  private int[] cutoffs = {};

  /**
   * @param name {@code orderBy} or {@code orderByDescending}
   */
  TopRows(
      String name,
      List<TableColumn> columns,
      List<Grouping.Key> keys,
      List<Grouping.Key> groups,
      int limit) {
    this.name = name;
    this.columns = columns;
    this.keys = keys;
    this.grouping = new Grouping(columns, groups);
    this.limit = limit;
    this.held = new BufferedRows(columns, name);
  }

  @Override
  public void add(Rows rows) {
    RowOrder before = kept;
    if (before == null) {
      held.addAll(rows);
    } else {
      var order = new RowOrder(rows, keys);
      int[] groups = grouping.of(rows);
      int sign = descending() ? -1 : 1;
      for (int row = 0; row < groups.length; row++) {
        int cutoff = groups[row] < cutoffs.length ? cutoffs[groups[row]] : -1;
        if (cutoff < 0 || sign * order.compare(row, before, cutoff) < 0) {
          held.add(rows, row);
        }
      }
    }
    if (held.rows() >= pruneRows) {
      Rows best = finish();
      held = new BufferedRows(columns, name);
      held.addAll(best);
      kept = new RowOrder(best, keys);
      pruneRows = Math.max(PRUNE_ROWS_MIN, 2 * best.count());
    }
  }

  /** Also sets {@link #cutoffs} to positions in the result. */
  @Override
  public Rows finish() {
    Rows sorted = RowOrder.sort(held.rowsHeld(), keys, descending());
    int[] groups = grouping.of(sorted);
    var counts = new int[grouping.groups()];
    cutoffs = new int[counts.length];
    Arrays.fill(cutoffs, -1);
    var picks = new int[groups.length];
    int picked = 0;
    for (int row = 0; row < groups.length; row++) {
      if (counts[groups[row]] < limit) {
        cutoffs[groups[row]] = ++counts[groups[row]] == limit ? picked : -1;
        picks[picked++] = row;
      }
    }
    return sorted.gather(picks, picked);
  }

  @Override
  public long cells() {
    return grouping.cells(held, (long) Integer.BYTES * cutoffs.length);
  }

  @Override
  public List<Grouping.Key> keys() {
    return keys;
  }

  @Override
  public boolean descending() {
    return name.endsWith("Descending");
  }

  @Override
  public Combining combining() {
    return Combining.NONE;
  }
}
