package org.mesohub.http.wire.table;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.mesohub.http.wire.table.TableColumn.Source;
import org.mesohub.observation.Column;
import org.mesohub.observation.Compass;
import org.mesohub.storage.scan.aggregate.Directions;
import org.mesohub.storage.scan.aggregate.GroupBy;
import org.mesohub.storage.scan.aggregate.Sums;

/**
 * One row for each group, with the mean, the exact sum or the count of each other column.
 * Directions are averaged as vectors. A text stays if it is the same in the whole group.
 */
public final class Aggregate implements Spillable {
  /** What is computed. */
  public enum Kind {
    MEAN,
    SUM,
    COUNT
  }

  private record Summed(int column, Sums sums) {}

  private record Directed(int column, Directions directions) {}

  private final Kind kind;
  private final List<TableColumn> columns;
  private final List<Grouping.Key> keys;
  private final BufferedRows held;
  private final Grouping grouping;
  private final List<Summed> summed = new ArrayList<>();
  private final List<Directed> directed = new ArrayList<>();
  private final List<Integer> texts = new ArrayList<>();

  /** The columns of numbers that are keys without rounding. */
  private final int[] exactKeys;

  Aggregate(String name, Kind kind, List<TableColumn> columns, List<Grouping.Key> keys) {
    this.kind = kind;
    this.columns = columns;
    this.keys = keys;
    this.held = new BufferedRows(columns, name);
    this.grouping = new Grouping(columns, keys);
    this.exactKeys =
        keys.stream()
            .filter(key -> key.rounding() == null)
            .mapToInt(Grouping.Key::index)
            .filter(column -> columns.get(column).type() == TableColumn.Type.NUMBER)
            .toArray();
    List<Integer> keyColumns = keys.stream().map(Grouping.Key::index).toList();
    for (int i = 0; i < columns.size(); i++) {
      if (keyColumns.contains(i)) {
        continue;
      }
      Column quantity = columns.get(i).quantity();
      if (columns.get(i).type() == TableColumn.Type.TEXT) {
        texts.add(i);
      } else if (kind == Kind.MEAN && quantity != null && Compass.isDirection(quantity)) {
        directed.add(new Directed(i, new Directions()));
      } else {
        summed.add(new Summed(i, Sums.of(columns.get(i).quantity(), 0)));
      }
    }
  }

  /**
   * Whether {@link #add} also takes partial sums: rows with a further column of counts for each
   * column of values.
   */
  boolean takesPartialSums() {
    return directed.isEmpty()
        && keys.stream().filter(key -> columns.get(key.index()).source() == Source.TIME).count() < 2
        && summed.stream().allMatch(one -> columns.get(one.column).source() == Source.VALUE)
        && summed.size() == columns.stream().filter(c -> c.source() == Source.VALUE).count();
  }

  @Override
  public void add(Rows rows) {
    GroupBy groups = grouping.read(rows);
    var values = new Cells.Numbers[summed.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = Grouping.numbers(rows.cells().get(summed.get(i).column), rows.count());
    }
    List<Cells> counts = rows.cells().subList(columns.size(), rows.cells().size());
    for (int from = 0, to; from < rows.count(); from = to) {
      to = groups.runEnd(from, rows.count());
      int group = groups.group(from);
      if (group == held.rows()) {
        held.add(rows, from);
      }
      for (int column : exactKeys) {
        held.mergeZeros(group, column, rows.cells().get(column), from, to);
      }
      for (int i = 0; i < values.length; i++) {
        Sums sums = summed.get(i).sums;
        if (counts.isEmpty()) {
          sums.add(group, values[i].states(), values[i].unscaled(), from, to);
        } else {
          long[] each = ((Cells.Numbers) counts.get(i)).unscaled();
          sums.add(group, values[i].states(), values[i].unscaled(), each, from, to);
        }
      }
      if (!directed.isEmpty() || !texts.isEmpty() || !rows.credits().isEmpty()) {
        addOthers(group, rows, from, to);
      }
    }
  }

  private void addOthers(int group, Rows rows, int from, int to) {
    for (Directed one : directed) {
      var angles = (Cells.Numbers) rows.cells().get(one.column);
      one.directions.add(group, angles.states(), angles.unscaled(), from, to);
    }
    for (int column : texts) {
      var cells = (Cells.Texts) rows.cells().get(column);
      for (int row = from; row < to; row++) {
        if ((row == from || cells.codes[row] != cells.codes[row - 1])
            && !held.text(group, column).equals(cells.text(row))) {
          held.clear(group, column);
        }
      }
    }
    if (!rows.credits().isEmpty()) {
      held.mergeCredits(group, rows, from, to);
    }
  }

  @Override
  public long cells() {
    long bytes = grouping.bytes();
    for (Summed one : summed) {
      bytes += one.sums.bytes();
    }
    for (Directed one : directed) {
      bytes += one.directions.bytes();
    }
    return held.cells() + bytes / CELL_BYTES;
  }

  @Override
  public Rows finish() {
    for (int group = 0; group < held.rows(); group++) {
      for (Summed one : summed) {
        finish(group, one.column, one.sums);
      }
      for (Directed one : directed) {
        held.set(group, one.column, one.directions.mean(group));
      }
    }
    // A column that is in several keys shows the first.
    var shown = new HashSet<Integer>();
    for (Grouping.Key key : keys) {
      if (shown.add(key.index())) {
        roundDown(key);
      }
    }
    return grouping.sorted(held.rowsHeld());
  }

  private void finish(int group, int column, Sums sums) {
    long count = sums.count(group);
    if (columns.get(column).type() == TableColumn.Type.TIME) {
      held.setMicros(group, column, count == 0 ? Cells.Times.MISSING : meanMicros(sums, group));
    } else if (kind == Kind.COUNT) {
      held.set(group, column, ComputedDecimals.quotient(count, 0, 1));
    } else if (count == 0) {
      held.set(group, column, Double.NaN);
    } else if (sums.carried(group) == null) {
      long divisor = kind == Kind.SUM || sums.isTrace(group) ? 1 : count;
      held.set(
          group,
          column,
          ComputedDecimals.quotient(sums.unscaled(group), sums.scale(group), divisor));
    } else {
      boolean isSum = kind == Kind.SUM;
      held.set(group, column, isSum ? sums.sum(group) : sums.mean(group, ComputedDecimals.DIGITS));
    }
  }

  private static long meanMicros(Sums sums, int group) {
    return sums.sum(group)
        .divide(BigDecimal.valueOf(sums.count(group)), 0, RoundingMode.HALF_UP)
        .longValueExact();
  }

  /** Replaces the value of each group's first row by the start of its bucket. */
  private void roundDown(Grouping.Key key) {
    Rounding rounding = key.rounding();
    for (int group = 0; rounding != null && group < held.rows(); group++) {
      double value = held.number(group, key.index());
      if (Double.isNaN(value)) {
        continue;
      }
      double start = rounding.floor().applyAsDouble(value);
      if (columns.get(key.index()).type() == TableColumn.Type.TIME) {
        held.setMicros(group, key.index(), Math.round(start * 1e6));
      } else {
        held.set(group, key.index(), start);
      }
    }
  }

  @Override
  public List<Grouping.Key> keys() {
    return keys;
  }

  @Override
  public Combining combining() {
    return directed.isEmpty() ? Combining.MERGE : Combining.REPLAY;
  }

  @Override
  public Rows state() {
    var more = new ArrayList<Cells>();
    summed.forEach(one -> more.addAll(StateCells.ofSums(held.rows(), one.sums)));
    for (Directed one : directed) {
      IntStream.range(0, Directions.PARTS)
          .mapToObj(
              part -> StateCells.ofDoubles(held.rows(), group -> one.directions.part(group, part)))
          .forEach(more::add);
    }
    texts.forEach(column -> more.add(held.uncleared(column)));
    return grouping.sorted(held.rowsHeld().with(more));
  }

  @Override
  public void merge(Rows state) {
    int[] groups = grouping.of(state);
    for (int row = 0; row < groups.length; row++) {
      if (groups[row] == held.rows()) {
        held.add(state, row);
      }
      for (int column : exactKeys) {
        held.mergeZeros(groups[row], column, state.cells().get(column), row, row + 1);
      }
      held.mergeCredits(groups[row], state, row);
    }
    Iterator<Cells> more = state.cells().listIterator(columns.size());
    summed.forEach(one -> StateCells.mergeSums(more, groups, one.sums));
    for (Directed one : directed) {
      for (int part = 0; part < Directions.PARTS; part++) {
        Cells values = more.next();
        for (int row = 0; row < groups.length; row++) {
          one.directions.merge(groups[row], part, StateCells.doubleAt(values, row));
        }
      }
    }
    for (int column : texts) {
      StateCells.mergeTexts(state.cells().get(column), more.next(), groups, held, column);
    }
  }
}
