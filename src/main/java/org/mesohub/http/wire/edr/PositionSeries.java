package org.mesohub.http.wire.edr;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.table.Cells;
import org.mesohub.storage.scan.RowSources;

/** The rows of one station at one position, in time order. Not thread-safe. */
final class PositionSeries {
  /**
   * The rows of a batch, shared by all series that have some of them.
   *
   * @param cells by column; null for one without any value
   */
  record Batch(Cells.Times times, List<@Nullable Cells> cells, @Nullable RowSources sources) {}

  /** Consecutive rows; {@code to} is exclusive. */
  record Run(Batch batch, int from, int to) {}

  final Location location;
  final @Nullable Point position;
  final List<Run> runs = new ArrayList<>(1);

  /** The columns in which it has a value. */
  final BitSet present = new BitSet();

  PositionSeries(Location location, @Nullable Point position) {
    this.location = location;
    this.position = position;
  }

  void add(Run run) {
    runs.add(run);
    List<@Nullable Cells> columns = run.batch.cells;
    for (int column = 0; column < columns.size(); column++) {
      Cells cells = columns.get(column);
      for (int row = run.from; cells != null && row < run.to && !present.get(column); row++) {
        present.set(column, cells.has(row));
      }
    }
  }

  int rows() {
    return runs.stream().mapToInt(run -> run.to - run.from).sum();
  }
}
