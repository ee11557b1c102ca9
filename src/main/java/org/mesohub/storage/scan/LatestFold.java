package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.scan.result.LatestRows;
import org.mesohub.storage.scan.result.ResultBatches;
import org.mesohub.storage.scan.result.ResultSlicer;
import org.mesohub.support.heap.HeapPlan;

/** Reduces results in key order to the latest row of each station. Used by one thread at a time. */
public final class LatestFold {
  /** Rows held beyond those that are needed, before these are picked out. */
  private static final int SURPLUS_MAX = 1 << 16;

  /**
   * Cells held beyond those that are needed, and cells that may be needed, unless rows are narrow.
   */
  private static final int SURPLUS_CELLS_MAX = 1 << 20;

  private static final long CELLS_MAX = Math.max(1 << 22, HeapPlan.ONE_SCAN.bytes() / 16);

  private final List<Column> columns;
  private final List<AnswerBatch> held = new ArrayList<>();
  private int rows;
  private int needed;

  /**
   * @param columns of the rows that are kept
   */
  public LatestFold(List<Column> columns) {
    this.columns = List.copyOf(columns);
  }

  /**
   * Takes some rows.
   *
   * @param header their columns; one that is not kept is left out
   */
  public void add(AnswerBatch batch, List<Column> header) {
    AnswerBatch last = batch.gather(lastOfStations(batch.rows()));
    held.add(last.align(columns, AnswerBatch.positions(columns, header)));
    rows += last.rows().rows();
    boolean wide = columns.size() > CellLimits.NARROW_COLUMNS_MAX;
    if (rows - needed > (wide ? SURPLUS_CELLS_MAX / columns.size() : SURPLUS_MAX)) {
      pick();
    }
    if (wide && (long) needed * columns.size() > CELLS_MAX) {
      throw InvalidQueryException.tooLarge(
          String.format(
              Locale.ROOT,
              "the latest rows of another cluster are at least %,d stations by %,d columns, and"
                  + " this node has memory for %,d cells; select specific variables, or select"
                  + " fewer stations",
              needed,
              columns.size(),
              CELLS_MAX));
    }
  }

  /** Rows that another station follows, or nothing. */
  private static int[] lastOfStations(ObservationBatch rows) {
    int[] station = rows.station();
    var last = new int[rows.rows()];
    int count = 0;
    for (int row = 0; row < rows.rows(); row++) {
      if (row + 1 == rows.rows() || station[row + 1] != station[row]) {
        last[count++] = row;
      }
    }
    return Arrays.copyOf(last, count);
  }

  private void pick() {
    AnswerBatch all = ResultBatches.concat(AnswerMerge.stampedAlike(held));
    AnswerBatch latest = all.gather(LatestRows.of(all.rows()));
    held.clear();
    held.add(latest);
    rows = latest.rows().rows();
    needed = rows;
  }

  /** One row of each station, in their order, in batches as answers have them. */
  public List<AnswerBatch> latest() {
    var batches = new ArrayList<AnswerBatch>();
    if (rows > 0) {
      pick();
      var slices = new ResultSlicer(held.get(0));
      for (AnswerBatch slice = slices.next(); slice != null; slice = slices.next()) {
        batches.add(slice);
      }
    }

    return batches;
  }
}
