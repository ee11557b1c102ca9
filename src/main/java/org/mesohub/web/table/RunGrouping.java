package org.mesohub.web.table;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.query.aggregate.GroupBy;
import org.mesohub.query.aggregate.GroupKey;
import org.mesohub.query.aggregate.TextKey;
import org.mesohub.query.aggregate.TimeKey;

/** The groups of {@link Grouping}, found run by run, for keys that are texts or one time. */
final class RunGrouping {
  private final List<Grouping.Key> keys;
  private final List<GroupKey> parts = new ArrayList<>();
  private final GroupBy groups;

  RunGrouping(List<TableColumn> columns, List<Grouping.Key> keys) {
    this.keys = keys;
    for (Grouping.Key key : keys) {
      parts.add(
          columns.get(key.index()).type() == TableColumn.Type.TEXT
              ? new TextKey()
              : timeKey(key.rounding()));
    }
    this.groups = new GroupBy(parts);
  }

  static boolean supports(List<TableColumn> columns, List<Grouping.Key> keys) {
    List<TableColumn.Type> types =
        keys.stream().map(key -> columns.get(key.index()).type()).toList();
    return !types.contains(TableColumn.Type.NUMBER)
        && types.indexOf(TableColumn.Type.TIME) == types.lastIndexOf(TableColumn.Type.TIME);
  }

  static TimeKey timeKey(@Nullable Rounding rounding) {
    return new TimeKey(buckets(rounding), ends(rounding));
  }

  /** The start of each bucket in seconds, as bits that sort like the number; missing times last. */
  private static LongUnaryOperator buckets(@Nullable Rounding rounding) {
    return micros -> {
      if (micros == Cells.Times.MISSING) {
        return Long.MAX_VALUE;
      }
      double seconds = micros / 1e6;
      double start = rounding == null ? seconds : rounding.floor().applyAsDouble(seconds);
      long bits = Double.doubleToLongBits(start + 0.0);
      return bits < 0 ? bits ^ Long.MAX_VALUE : bits;
    };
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
      Cells cells = rows.cells().get(keys.get(i).index());
      if (parts.get(i) instanceof TextKey text) {
        text.read(((Cells.Texts) cells).codes, ((Cells.Texts) cells).dictionary);
      } else {
        ((TimeKey) parts.get(i)).read(((Cells.Times) cells).micros());
      }
    }
    return groups;
  }

  /** The rows of all groups, by group number, in the order of their keys. */
  Rows sorted(Rows rows) {
    return rows.gather(groups.sorted(), rows.count());
  }

  List<Grouping.Key> keys() {
    return keys;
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
