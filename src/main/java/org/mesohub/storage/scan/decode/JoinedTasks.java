package org.mesohub.storage.scan.decode;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.storage.scan.plan.ChunkSlice;
import org.mesohub.storage.scan.plan.MergeGroup;
import org.mesohub.storage.scan.plan.QueryPlan;

/**
 * Joins neighbouring scan tasks that read little, such as one station or one column of a small day.
 * Each task costs thread handoffs, and each result batch a fixed amount in every later stage.
 */
public final class JoinedTasks {
  /** Stored rows of a joined task: as many as one task of a selective scan reads. */
  private static final int ROWS_MAX = 65_536;

  /** Expected cells of a joined task: as many as one task has with MesoWest's columns. */
  private static final int CELLS_MAX = 8_192 * 16;

  private static final int KEY_COLUMNS = 3;

  private final List<ScanTask> result = new ArrayList<>();
  private final List<ScanTask> pending = new ArrayList<>();
  private double rows;
  private double cells;

  private JoinedTasks() {}

  public static List<ScanTask> of(QueryPlan plan, ScanContext scan) {
    var joined = new JoinedTasks();
    int width = scan.columns().size() + KEY_COLUMNS;
    for (MergeGroup unit : plan.units()) {
      ChunkSlice slice = unit.slices().get(0);
      List<ScanTask> tasks = ScanTask.of(new QueryPlan(List.of(unit), plan.columns()), scan);
      double rows = (double) slice.part().summary().rows() / tasks.size();
      double cells = rows * scan.scope().share(slice) * width;
      tasks.forEach(task -> joined.add(task, rows, cells));
    }
    joined.flush();
    return joined.result;
  }

  private void add(ScanTask task, double taskRows, double taskCells) {
    // The first tasks stay small, so that the first rows are not delayed.
    if (!task.independent()
        || pending.size() > result.size()
        || rows + taskRows > ROWS_MAX
        || cells + taskCells > CELLS_MAX) {
      flush();
    }
    pending.add(task);
    rows += taskRows;
    cells += taskCells;
    if (!task.independent()) {
      flush();
    }
  }

  private void flush() {
    if (pending.size() == 1) {
      result.add(pending.get(0));
    } else if (!pending.isEmpty()) {
      List<ScanTask> parts = List.copyOf(pending);
      result.add(
          new ScanTask(
              () -> ScanTask.chain(parts),
              true,
              parts.stream().flatMap(part -> part.chunks().stream()).toList()));
    }
    pending.clear();
    rows = 0;
    cells = 0;
  }
}
