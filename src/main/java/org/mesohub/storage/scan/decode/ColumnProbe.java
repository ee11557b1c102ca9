package org.mesohub.storage.scan.decode;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.storage.scan.plan.MergeGroup;
import org.mesohub.storage.scan.plan.QueryPlan;
import org.mesohub.storage.scan.result.HitCursor;
import org.mesohub.storage.scan.result.Hits;

/**
 * Finds the columns in which the rows of a scan have no cell. It reads a column only until its
 * first cell, and ends when every column has one.
 */
public final class ColumnProbe {
  private final Set<Column> empty;
  private long rowsLeft;

  /**
   * @param limit rows that count; 0 for all
   */
  public ColumnProbe(Set<Column> columns, long limit) {
    this.empty = new HashSet<>(columns);
    this.rowsLeft = limit == 0 ? Long.MAX_VALUE : limit;
  }

  /** Scans a plan. Without a limit, it skips the chunks that have only columns with a cell. */
  public Set<Column> empty(QueryPlan plan, ScanContext scan) {
    boolean counts = rowsLeft != Long.MAX_VALUE;
    for (int i = 0; i < plan.units().size() && !isDone(); i++) {
      MergeGroup unit = plan.units().get(i);
      if (counts
          || unit.slices().stream()
              .anyMatch(slice -> !Collections.disjoint(empty, slice.part().summary().columns()))) {
        empty(List.of(ScanTask.pulled(unit, scan)));
      }
    }
    return empty;
  }

  /** Runs tasks on this thread. */
  public Set<Column> empty(List<ScanTask> tasks) {
    HitCursor cursor = ScanTask.chain(tasks);
    for (Hits hits; !isDone() && (hits = cursor.next()) != null; ) {
      take(hits);
    }
    return empty;
  }

  private boolean isDone() {
    return empty.isEmpty() || rowsLeft == 0;
  }

  private void take(Hits hits) {
    int rows = (int) Math.min(rowsLeft, hits.count());
    rowsLeft -= rows;
    empty.removeIf(column -> {
      ColumnVector cells = hits.picked(column);
      for (int row = 0; cells != null && row < rows; row++) {
        if (cells.states()[row] != CellState.ABSENT) {
          return true;
        }
      }
      return false;
    });
  }
}
