package org.mesohub.http.wire.table;

import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a function in bounded memory: a state that grows too large is written out as a sorted run,
 * and the runs are merged at the end. The result is the same as without spilling. Used by one
 * thread at a time.
 */
public final class SpillingFunction {
  /** Binary formats make a batch of each piece, so spilled results are cut at the same rows. */
  private static final int PIECE_ROWS = 8_192;

  private static final int BLOCK_CELLS_MAX = 2_048;
  private static final int STEP_BLOCKS = 16;

  /** Blocks are sized so that the memory holds one of so many runs. */
  private static final int FAN_IN = 1_024;

  /** The fraction of the memory for the filter of replayed keys, and for the shortest run. */
  private static final int PARTS = 8;

  private final Supplier<Spillable> functions;
  private final @Nullable SpillSpace space;
  private final long cellsMax;
  private final int blockCells;

  /** Null once the input has ended. */
  private @Nullable Spillable function;

  private @Nullable SpilledRuns runs;
  private @Nullable ReplayedRows replayed;
  private @Nullable RunMerge merge;

  /** Finished rows, of which those from {@code next} on are still to be returned. */
  private Rows ready = Rows.NONE;

  private int next;

  /** Never shrinks: memory given back between pieces could be refused in mid-response. */
  private long outputCells;

  private @Nullable BufferedRows piece;

  /**
   * @param functions gives fresh instances of one function of {@link RowFunctions}
   * @param space null to keep everything in memory
   * @param cellsMax size of the state from which it is spilled
   */
  public SpillingFunction(
      Supplier<RowFunction> functions, @Nullable SpillSpace space, long cellsMax) {
    this.functions = () -> (Spillable) functions.get();
    this.space = space;
    this.cellsMax = Math.min(cellsMax, BufferedRows.CELLS_MAX - 2 * Rows.PIECE_CELLS_MAX);
    this.blockCells = (int) Math.min(BLOCK_CELLS_MAX, 1 + cellsMax / FAN_IN);
    this.function = this.functions.get();
  }

  /** Takes rows, before the first call of {@link #next}. */
  public void add(Rows rows) {
    int step = pieceRows(rows);
    for (int from = 0; from < rows.count(); from += step) {
      Rows some =
          rows.count() <= step ? rows : rows.slice(from, Math.min(rows.count(), from + step));
      Objects.requireNonNull(function).add(replayed == null ? some : replayed.divert(some));
      spillAbove(cellsMax);
    }
  }

  private static int pieceRows(Rows rows) {
    return Rows.pieceRows(rows.cells().size());
  }

  private int resultPieceRows() {
    return Math.min(PIECE_ROWS, pieceRows(ready));
  }

  /** Spills early because memory is short, unless that would free little. */
  public void shrink() {
    spillAbove(cellsMax / PARTS);
  }

  private void spillAbove(long cells) {
    if (space == null || function == null || stateCells() <= cells) {
      return;
    }
    if (runs == null) {
      runs = new SpilledRuns(space.create(), blockCells);
      if (function.combining() == Spillable.Combining.REPLAY) {
        replayed = new ReplayedRows(function.keys(), cellsMax / PARTS);
      }
    }
    Rows state = function.state();
    function = functions.get();
    runs.add(state, true);
    if (replayed != null) {
      replayed.spilled(state);
      replayed.spill(runs);
    }
  }

  /**
   * Ends the input and returns the next rows, perhaps none yet. To be called until {@link #isDone}.
   */
  public Rows next() {
    if (function != null) {
      endInput(function);
    }
    if (merge != null) {
      return nextMerged(merge);
    }
    int from = next;
    next = Math.min(ready.count(), from + resultPieceRows());
    return ready.slice(from, next);
  }

  private void endInput(Spillable last) {
    if (runs == null) {
      outputCells = last.cells();
      ready = last.finish();
    } else {
      spillAbove(0);
      merge = new RunMerge(runs.runs(), functions, STEP_BLOCKS * blockCells);
    }
    function = null;
    replayed = null;
  }

  private Rows nextMerged(RunMerge from) {
    if (next == ready.count() && !from.isDone()) {
      ready = from.next();
      next = 0;
      long rows = (long) ready.count() + resultPieceRows();
      long cells = rows * Math.max(BufferedRows.ROW_CELLS_MIN, ready.cells().size());
      outputCells = Math.max(outputCells, cells + from.cells());
    }
    if (from.isDone()) {
      Objects.requireNonNull(runs).delete();
    }
    int rowsMax = resultPieceRows();
    while (next < ready.count()) {
      piece = piece == null ? BufferedRows.like(ready) : piece;
      int first = next;
      next = Math.min(ready.count(), first + rowsMax - piece.rows());
      piece.addAll(ready, first, next);
      if (piece.rows() == rowsMax) {
        return takePiece();
      }
    }
    return from.isDone() ? takePiece() : Rows.NONE;
  }

  private Rows takePiece() {
    Rows rows = piece == null ? Rows.NONE : piece.rowsHeld().slice(0, piece.rows());
    piece = null;
    return rows;
  }

  /** Whether {@link #next} has returned the whole result. */
  public boolean isDone() {
    return function == null && next == ready.count() && (merge == null || merge.isDone());
  }

  private long stateCells() {
    return (function == null ? 0 : function.cells()) + (replayed == null ? 0 : replayed.cells());
  }

  /** As {@link RowFunction#cells}. */
  public long cells() {
    return stateCells()
        + Math.max(outputCells, piece == null ? 0 : piece.cells())
        + (replayed == null ? 0 : replayed.filterCells())
        + (runs == null ? 0 : runs.cells());
  }
}
