package org.mesohub.web.table;

import java.util.List;
import org.mesohub.query.aggregate.Extremes;
import org.mesohub.query.aggregate.GroupBy;

/** The row of each group with the extreme value, as {@link Best} finds it, but run by run. */
final class RunExtreme implements Spillable {
  private final Held held;
  private final RunGrouping grouping;
  private final Extremes extremes;
  private final int compared;

  /** The table's time column; -1 if it has none. */
  private final int time;

  RunExtreme(
      String name,
      List<TableColumn> columns,
      List<Grouping.Key> keys,
      Extremes extremes,
      int compared) {
    this.held = new Held(columns, name);
    this.grouping = new RunGrouping(columns, keys);
    this.extremes = extremes;
    this.compared = compared;
    this.time = columns.stream().map(TableColumn::type).toList().indexOf(TableColumn.Type.TIME);
  }

  @Override
  public void add(Rows rows) {
    GroupBy groups = grouping.read(rows);
    Cells.Numbers values = RunGrouping.numbers(rows.cells().get(compared), rows.count());
    long[] times = time < 0 ? null : ((Cells.Times) rows.cells().get(time)).micros();
    for (int from = 0, to; from < rows.count(); from = to) {
      to = groups.runEnd(from, rows.count());
      int row = extremes.best(values.states(), values.unscaled(), from, to);
      if (row < 0) {
        continue;
      }
      int group = groups.group(row);
      long micros = times == null ? Cells.Times.MISSING : times[row];
      if (extremes.offer(group, values.unscaled()[row], values.states()[row], micros)) {
        if (group == held.rows()) {
          held.add(rows, row);
        } else {
          held.set(group, rows, row);
        }
      }
    }
  }

  /** A held row is counted with room for its group. */
  @Override
  public long cells() {
    return Math.max(held.cells(), (grouping.bytes() + extremes.bytes()) / CELL_BYTES);
  }

  @Override
  public Rows finish() {
    return grouping.sorted(held.rowsHeld());
  }

  @Override
  public List<Grouping.Key> keys() {
    return grouping.keys();
  }
}
