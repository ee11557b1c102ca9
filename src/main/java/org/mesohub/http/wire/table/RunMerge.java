package org.mesohub.http.wire.table;

import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A stable k-way merge of spilled runs, which finishes their function one key range at a time. */
final class RunMerge {
  private final Supplier<Spillable> functions;
  private final List<Grouping.Key> keys;
  private final int sign;
  private final int stepCells;
  private final PriorityQueue<Cursor> queue = new PriorityQueue<>(this::compare);
  private Spillable function;

  /** A position in one block of a run. */
  private final class Cursor {
    final SpilledRuns.Run run;
    final int number;
    final Rows block;
    final RowOrder order;
    int row;

    Cursor(SpilledRuns.Run run, int number, Rows block) {
      this.run = run;
      this.number = number;
      this.block = block;
      this.order = new RowOrder(block, keys);
    }
  }

  /**
   * @param stepCells about how much {@link #next} reads
   */
  RunMerge(List<SpilledRuns.Run> runs, Supplier<Spillable> functions, int stepCells) {
    this.functions = functions;
    this.function = functions.get();
    this.keys = function.keys();
    this.sign = function.descending() ? -1 : 1;
    this.stepCells = stepCells;
    for (int number = 0; number < runs.size(); number++) {
      readBlock(runs.get(number), number);
    }
  }

  private void readBlock(SpilledRuns.Run run, int number) {
    Rows block = run.next();
    if (block != null) {
      queue.add(new Cursor(run, number, block));
    }
  }

  private int compare(Cursor a, Cursor b) {
    int order = sign * a.order.compare(a.row, b.order, b.row);
    return order != 0 ? order : Integer.compare(a.number, b.number);
  }

  boolean isDone() {
    return queue.isEmpty();
  }

  /** The next rows of the result; none in the middle of a long group. */
  Rows next() {
    int rowsMin = Math.max(1, stepCells / queue.element().block.cells().size());
    boolean combines = function.combining() != Spillable.Combining.NONE;
    BufferedRows states = null;
    BufferedRows input = null;
    boolean complete = false;
    Cursor next = queue.remove();
    for (int rows = 0; next != null && rows < 2 * rowsMin && !complete; ) {
      Cursor least = next;
      int first = least.row;
      int end = Math.min(least.block.count(), first + Math.max(1, rowsMin - rows));
      do {
        least.row++;
      } while (least.row < end && (queue.isEmpty() || compare(least, queue.element()) < 0));
      int row = least.row - 1;
      rows += least.row - first;
      if (least.run.isState()) {
        states = append(states, least.block, first, least.row);
      } else {
        input = append(input, least.block, first, least.row);
      }
      next = after(least);
      complete =
          next == null
              || (rows >= rowsMin
                  && (!combines || least.order.compare(row, next.order, next.row) != 0));
    }
    if (next != null) {
      queue.add(next);
    }
    return combines ? combine(states, input, complete) : Objects.requireNonNull(states).rowsHeld();
  }

  /** The cursor with the next row, outside the queue; usually the one that had the last row. */
  private @Nullable Cursor after(Cursor last) {
    if (last.row == last.block.count()) {
      readBlock(last.run, last.number);
    } else if (queue.isEmpty() || compare(last, queue.element()) < 0) {
      return last;
    } else {
      queue.add(last);
    }
    return queue.poll();
  }

  private static BufferedRows append(@Nullable BufferedRows buffer, Rows rows, int from, int end) {
    BufferedRows to = buffer == null ? BufferedRows.like(rows) : buffer;
    to.addAll(rows, from, end);
    return to;
  }

  /** A key's state precedes its input rows, so all states can go first. */
  private Rows combine(
      @Nullable BufferedRows states, @Nullable BufferedRows input, boolean complete) {
    if (states != null) {
      function.merge(states.rowsHeld());
    }
    if (input != null) {
      function.add(input.rowsHeld());
    }
    if (!complete) {
      return Rows.NONE;
    }
    Rows result = function.finish();
    function = functions.get();
    return result;
  }

  /** As {@link RowFunction#cells}, without the blocks of the runs. */
  long cells() {
    return function.cells() + 2L * stepCells;
  }
}
