package org.mesohub.http.wire.table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.storage.scan.aggregate.GroupBy;
import org.mesohub.storage.scan.aggregate.GroupKey;
import org.mesohub.storage.scan.aggregate.TextKey;
import org.mesohub.storage.scan.aggregate.TimeKey;

/** Finds the runs of rows that agree in some columns, each of which may be rounded. */
final class Grouping {
  /**
   * A column by which rows are grouped or sorted.
   *
   * @param index in the table
   * @param rounding null for the exact value
   */
  record Key(int index, @Nullable Rounding rounding) {}

  private final List<Key> keys;
  private final List<GroupKey> parts = new ArrayList<>();
  private final GroupBy groups;

  Grouping(List<TableColumn> columns, List<Key> keys) {
    this.keys = keys;
    for (Key key : keys) {
      parts.add(
          switch (columns.get(key.index()).type()) {
            case TEXT -> new TextKey();
            case TIME -> timeKey(key.rounding());
            case NUMBER -> new TimeKey(LongUnaryOperator.identity());
          });
    }
    this.groups = new GroupBy(parts);
  }

  /** The start of the group of a number, or of a time in seconds; NaN for a missing one. */
  static double value(Key key, Cells cells, int row) {
    return start(key.rounding(), cells.number(row));
  }

  private static double start(@Nullable Rounding rounding, double value) {
    return rounding == null || Double.isNaN(value) ? value : rounding.floor().applyAsDouble(value);
  }

  /** A long that sorts like a number; NaN comes last. */
  static long sortable(double value) {
    long bits = Double.doubleToLongBits(value + 0.0);
    return bits < 0 ? bits ^ Long.MAX_VALUE : bits;
  }

  static TimeKey timeKey(@Nullable Rounding rounding) {
    return new TimeKey(buckets(rounding), ends(rounding));
  }

  private static LongUnaryOperator buckets(@Nullable Rounding rounding) {
    return micros ->
        sortable(start(rounding, micros == Cells.Times.MISSING ? Double.NaN : micros / 1e6));
  }

  /** The last microsecond of each bucket. */
  private static LongUnaryOperator ends(@Nullable Rounding rounding) {
    return micros ->
        rounding == null || micros == Cells.Times.MISSING
            ? micros
            : (long) (rounding.next(micros / 1e6) * 1e6 - 1);
  }

  /** Makes some rows the current batch of the result. */
  GroupBy read(Rows rows) {
    for (int i = 0; i < parts.size(); i++) {
      Key key = keys.get(i);
      Cells cells = rows.cells().get(key.index());
      if (cells instanceof Cells.Texts texts) {
        ((TextKey) parts.get(i)).read(texts.codes, texts.dictionary);
      } else if (cells instanceof Cells.Times times) {
        ((TimeKey) parts.get(i)).read(times.micros());
      } else {
        var starts = new long[rows.count()];
        Arrays.setAll(starts, row -> sortable(value(key, cells, row)));
        ((TimeKey) parts.get(i)).read(starts);
      }
    }
    return groups;
  }

  /** The group of each row; groups are numbered in the order in which they first occur. */
  int[] of(Rows rows) {
    read(rows);
    var numbers = new int[rows.count()];
    for (int from = 0, to; from < numbers.length; from = to) {
      to = groups.runEnd(from, numbers.length);
      Arrays.fill(numbers, from, to, groups.group(from));
    }
    return numbers;
  }

  /** The rows of all groups, by group number, in the order of their keys. */
  Rows sorted(Rows rows) {
    return rows.gather(groups.sorted(), rows.count());
  }

  int groups() {
    return groups.groups();
  }

  List<Key> keys() {
    return keys;
  }

  /** As {@link RowFunction#cells}, with some held rows, each of which has room for its group. */
  long cells(BufferedRows held, long moreBytes) {
    return Math.max(held.cells(), (bytes() + moreBytes) / RowFunction.CELL_BYTES);
  }

  long bytes() {
    return groups.bytes();
  }

  /** Numbers as they are, and times as whole microseconds. */
  static Cells.Numbers numbers(Cells cells, int rows) {
    if (cells instanceof Cells.Numbers numbers) {
      return numbers;
    }
    var times = (Cells.Times) cells;
    var states = new byte[rows];
    for (int row = 0; row < rows; row++) {
      states[row] = times.has(row) ? 0 : CellState.MISSING;
    }
    return new Cells.Numbers(states, times.micros());
  }
}
