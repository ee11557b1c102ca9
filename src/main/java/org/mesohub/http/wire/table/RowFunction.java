package org.mesohub.http.wire.table;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.mesohub.observation.CellState;
import org.mesohub.storage.scan.aggregate.Extremes;
import org.mesohub.storage.scan.aggregate.GroupBy;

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
    var held = new BufferedRows(columns, name);
    return new SelectingFunction(
        keys,
        descending,
        Spillable.Combining.NONE,
        held::cells,
        held::addAll,
        () -> RowOrder.sort(held.rowsHeld(), keys, descending));
  }

  /** Each row once, sorted by all columns. */
  static RowFunction distinct(List<TableColumn> columns) {
    var held = new BufferedRows(columns, "distinct()");
    List<Grouping.Key> all =
        IntStream.range(0, columns.size()).mapToObj(i -> new Grouping.Key(i, null)).toList();
    var grouping = new Grouping(columns, all);
    return of(
        all,
        () -> grouping.cells(held, 0),
        rows -> {
          GroupBy groups = grouping.read(rows);
          for (int from = 0, to; from < rows.count(); from = to) {
            to = groups.runEnd(from, rows.count());
            int group = groups.group(from);
            if (group == held.rows()) {
              held.add(rows, from);
            }
            for (int i = 0; i < columns.size(); i++) {
              held.mergeZeros(group, i, rows.cells().get(i), from, to);
            }
            held.mergeCredits(group, rows, from, to);
          }
        },
        () -> grouping.sorted(held.rowsHeld()));
  }

  /** The first rows of each group, in the order in which they come. */
  static RowFunction limited(
      String name, List<TableColumn> columns, List<Grouping.Key> keys, int limit) {
    var held = new BufferedRows(columns, name);
    var grouping = new Grouping(columns, keys);
    Map<Integer, Integer> counts = new HashMap<>();
    return of(
        keys,
        () -> grouping.cells(held, 0),
        rows -> {
          GroupBy groups = grouping.read(rows);
          for (int from = 0, to; from < rows.count(); from = to) {
            to = groups.runEnd(from, rows.count());
            int group = groups.group(from);
            int count = counts.getOrDefault(group, 0);
            for (int row = from; row < to && count < limit; row++, count++) {
              held.add(rows, row);
            }
            counts.put(group, count);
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
    Function<Rows, Cells.Numbers> values =
        rows -> Grouping.numbers(rows.cells().get(last), rows.count());
    if (least) {
      wanted.add(new RunExtreme(name, columns, keys, Extremes.minimum(), values));
    }
    if (greatest) {
      wanted.add(new RunExtreme(name, columns, keys, Extremes.maximum(), values));
    }
    if (wanted.size() == 1) {
      return wanted.get(0);
    }
    var both = new BufferedRows(columns, name);
    var sorted = new ArrayList<>(keys);
    sorted.add(new Grouping.Key(last, null));
    return of(
        keys,
        () -> both.cells() + wanted.stream().mapToLong(RowFunction::cells).sum(),
        rows -> wanted.forEach(one -> one.add(rows)),
        () -> {
          for (RowFunction one : wanted) {
            both.addAll(one.finish());
          }
          return RowOrder.sort(both.rowsHeld(), sorted, false);
        });
  }

  /** Of each group and each start of an interval the row nearest to it. */
  static RowFunction closest(
      String name,
      List<TableColumn> columns,
      List<Grouping.Key> keys,
      int last,
      Rounding rounding) {
    var nearest = new Rounding(rounding.nearest(), rounding.step());
    var all = new ArrayList<>(keys);
    all.add(new Grouping.Key(last, nearest));
    return new RunExtreme(
        name,
        columns,
        all,
        Extremes.minimum(),
        rows -> distances(rows.cells().get(last), rows.count(), nearest.floor()));
  }

  /** Numbers that sort like the distance of each value from the nearest start of an interval. */
  private static Cells.Numbers distances(Cells cells, int rows, DoubleUnaryOperator nearest) {
    var states = new byte[rows];
    var distances = new long[rows];
    for (int row = 0; row < rows; row++) {
      if (cells.has(row)) {
        double value = cells.number(row);
        distances[row] = Grouping.sortable(Math.abs(value - nearest.applyAsDouble(value)));
      } else {
        states[row] = CellState.MISSING;
      }
    }
    return new Cells.Numbers(states, distances);
  }

  private static RowFunction of(
      List<Grouping.Key> keys, LongSupplier cells, Consumer<Rows> add, Supplier<Rows> finish) {
    return new SelectingFunction(keys, false, Spillable.Combining.MERGE, cells, add, finish);
  }
}
