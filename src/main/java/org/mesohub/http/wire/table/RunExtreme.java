package org.mesohub.http.wire.table;

import java.util.List;
import java.util.function.Function;
import org.mesohub.storage.scan.aggregate.Extremes;
import org.mesohub.storage.scan.aggregate.GroupBy;

/** The row of each group with the extreme value, the later of equal ones. */
final class RunExtreme implements Spillable {
  private final BufferedRows held;
  private final Grouping grouping;
  private final Extremes extremes;
  private final Function<Rows, Cells.Numbers> compared;

  /** The table's time column; -1 if it has none. */
  private final int time;

  /**
   * @param compared the value of each row; rows without one are dropped
   */
  RunExtreme(
      String name,
      List<TableColumn> columns,
      List<Grouping.Key> keys,
      Extremes extremes,
      Function<Rows, Cells.Numbers> compared) {
    this.held = new BufferedRows(columns, name);
    this.grouping = new Grouping(columns, keys);
    this.extremes = extremes;
    this.compared = compared;
    this.time = columns.stream().map(TableColumn::type).toList().indexOf(TableColumn.Type.TIME);
  }

  @Override
  public void add(Rows rows) {
    GroupBy groups = grouping.read(rows);
    Cells.Numbers values = compared.apply(rows);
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

  @Override
  public long cells() {
    return grouping.cells(held, extremes.bytes());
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
