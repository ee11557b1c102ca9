package org.mesohub.web.table;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.mesohub.query.aggregate.Extremes;
import org.mesohub.web.table.Grouping.Group;

/**
 * Makes of all rows of a table others; keeps what it needs of them. Used by one thread at a time.
 */
public interface RowFunction {
  /** Bytes that a cell is counted for, while rows are held, sorted and written. */
  int CELL_BYTES = 32;

  /** Takes rows. */
  void add(Rows rows);

  /** What became of them, when all have been taken. */
  Rows finish();

  /** How much it holds: rows times columns, or what takes as much memory. */
  long cells();

  /** All rows, sorted. */
  static RowFunction sorted(
      String name, List<TableColumn> columns, List<Grouping.Key> keys, boolean descending) {
    var held = new Held(columns, name);
    return new SelectingFunction(
        keys,
        descending,
        Spillable.Combining.NONE,
        held::cells,
        rows -> {
          for (int row = 0; row < rows.count(); row++) {
            held.add(rows, row);
          }
        },
        () -> RowOrder.sort(held.rowsHeld(), keys, descending));
  }

  /** Each row once, sorted by all columns. */
  static RowFunction distinct(List<TableColumn> columns) {
    var held = new Held(columns, "distinct()");
    List<Grouping.Key> all =
        IntStream.range(0, columns.size()).mapToObj(i -> new Grouping.Key(i, null)).toList();
    var grouping = new Grouping(all);
    Map<Group, Integer> seen = new HashMap<>();
    return of(
        all,
        held::cells,
        rows -> {
          for (int row = 0; row < rows.count(); row++) {
            Integer first = seen.putIfAbsent(grouping.of(rows, row), held.rows());
            if (first == null) {
              held.add(rows, row);
            } else {
              held.mergeCredits(first, rows, row);
            }
          }
        },
        () -> RowOrder.sort(held.rowsHeld(), all, false));
  }

  /** The first rows of each group, in the order in which they come. */
  static RowFunction limited(
      String name, List<TableColumn> columns, List<Grouping.Key> keys, int limit) {
    var held = new Held(columns, name);
    var grouping = new Grouping(keys);
    Map<Group, Integer> counts = new HashMap<>();
    return of(
        keys,
        held::cells,
        rows -> {
          for (int row = 0; row < rows.count(); row++) {
            if (counts.merge(grouping.of(rows, row), 1, Integer::sum) <= limit) {
              held.add(rows, row);
            }
          }
        },
        () -> RowOrder.sort(held.rowsHeld(), keys, false));
  }

  /**
   * Of each group the row with the least or the greatest value, or both.
   *
   * @param last column whose values are compared
   */
  static RowFunction extreme(
      String name,
      List<TableColumn> columns,
      List<Grouping.Key> keys,
      int last,
      boolean least,
      boolean greatest) {
    var wanted = new ArrayList<RowFunction>();
    boolean byRuns = RunGrouping.supports(columns, keys);
    if (least) {
      wanted.add(
          byRuns
              ? new RunExtreme(name, columns, keys, Extremes.minimum(), last)
              : new Best(name, columns, keys, (rows, row) -> -order(rows, last, row), last));
    }
    if (greatest) {
      wanted.add(
          byRuns
              ? new RunExtreme(name, columns, keys, Extremes.maximum(), last)
              : new Best(name, columns, keys, (rows, row) -> order(rows, last, row), last));
    }
    if (wanted.size() == 1) {
      return wanted.get(0);
    }
    var both = new Held(columns, name);
    var sorted = new ArrayList<>(keys);
    sorted.add(new Grouping.Key(last, null));
    return of(
        keys,
        () -> both.cells() + wanted.stream().mapToLong(RowFunction::cells).sum(),
        rows -> wanted.forEach(one -> one.add(rows)),
        () -> {
          for (RowFunction one : wanted) {
            Rows rows = one.finish();
            for (int row = 0; row < rows.count(); row++) {
              both.add(rows, row);
            }
          }
          return RowOrder.sort(both.rowsHeld(), sorted, false);
        });
  }

  private static double order(Rows rows, int column, int row) {
    return rows.cells().get(column).number(row);
  }

  /** Of each group and each start of an interval the row nearest to it. */
  static RowFunction closest(
      String name,
      List<TableColumn> columns,
      List<Grouping.Key> keys,
      int last,
      Rounding rounding) {
    var nearest = new Rounding(rounding::nearest, rounding.step());
    var all = new ArrayList<>(keys);
    all.add(new Grouping.Key(last, nearest));
    return new Best(
        name,
        columns,
        all,
        (rows, row) -> {
          double value = order(rows, last, row);
          return -Math.abs(value - nearest.floor().applyAsDouble(value));
        },
        last);
  }

  private static RowFunction of(
      List<Grouping.Key> keys, LongSupplier cells, Consumer<Rows> add, Supplier<Rows> finish) {
    return new SelectingFunction(keys, false, Spillable.Combining.MERGE, cells, add, finish);
  }
}
