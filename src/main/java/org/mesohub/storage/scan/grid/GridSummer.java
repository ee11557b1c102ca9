package org.mesohub.storage.scan.grid;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerSources.Source;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.RowSources;
import org.mesohub.storage.scan.SumGrid;
import org.mesohub.storage.scan.aggregate.Sums;

/**
 * Reduces rows in key order to the rows of a {@link SumGrid}. Each has the start of its step, or of
 * the query if that is later, as its time. Keys therefore depend neither on batch boundaries nor on
 * concurrent puts, and a retry can resume after any of them. Used by one thread at a time.
 */
public final class GridSummer {
  private final SumGrid grid;
  private final long fromMicros;
  private final Channels values;
  private final List<Step> complete = new ArrayList<>();
  private @Nullable Step open;

  /**
   * The rows of one station in one time step.
   *
   * @param sums by the position of the quantity
   * @param sources of its rows, with repetitions
   */
  record Step(StationKey station, long timeMicros, Sums sums, List<List<Source>> sources) {}

  /**
   * @param header columns of the rows
   * @param range of the query
   */
  public GridSummer(SumGrid grid, List<Column> header, TimeRange range) {
    this.grid = grid;
    this.fromMicros = range.fromMicros();
    this.values = Channels.withPlainNames(header, grid.quantities());
  }

  /** Takes the next rows, and returns the steps that they complete; null for none. */
  public @Nullable AnswerBatch add(AnswerBatch batch) {
    return add(batch, 1);
  }

  /** The same, but holds complete steps back until there are so many. */
  public @Nullable AnswerBatch add(AnswerBatch batch, int stepsMin) {
    ObservationBatch rows = values.apply(batch.rows());
    long[] times = rows.timeMicros();
    int[] stations = rows.station();
    for (int from = 0, to; from < rows.rows(); from = to) {
      long start = times[from] - Math.floorMod(times[from], grid.stepMicros());
      long end = start + grid.stepMicros();
      to = from + 1;
      while (to < rows.rows() && stations[to] == stations[from] && times[to] < end) {
        to++;
      }
      Step step = step(rows.stationAt(from), Math.max(start, fromMicros));
      for (int quantity = 0; quantity < rows.columns().size(); quantity++) {
        var cells = (ColumnVector.Decimals) rows.columns().get(quantity);
        step.sums.add(quantity, cells.states(), cells.unscaled(), from, to);
      }
      addSources(step, batch.sources(), from, to);
    }
    return complete.size() < stepsMin ? null : takeComplete();
  }

  /** The remaining steps, once all rows are added; null for none. */
  public @Nullable AnswerBatch finish() {
    if (open != null) {
      complete.add(open);
      open = null;
    }
    return takeComplete();
  }

  private @Nullable AnswerBatch takeComplete() {
    AnswerBatch batch = complete.isEmpty() ? null : GridBatch.of(grid, complete);
    complete.clear();
    return batch;
  }

  private Step step(StationKey station, long timeMicros) {
    Step step = open;
    if (step != null && step.timeMicros == timeMicros && step.station.equals(station)) {
      return step;
    }
    if (step != null) {
      complete.add(step);
    }
    step = new Step(station, timeMicros, Sums.perColumn(grid.quantities()), new ArrayList<>());
    open = step;
    return step;
  }

  private static void addSources(Step step, @Nullable RowSources sources, int from, int to) {
    for (int row = from; sources != null && row < to; row++) {
      if (row == from || sources.indexOf(row) != sources.indexOf(row - 1)) {
        step.sources.add(sources.of(row));
      }
    }
  }
}
