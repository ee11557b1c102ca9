package org.mesohub.storage.segment;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.vector.ColumnGather;

/**
 * Decodes a block with many columns a few rows at a time. A column can be decoded only for a whole
 * block, so each is decoded once and then held compactly; those beyond a memory budget are decoded
 * again for each piece. A piece omits the columns whose cells all lie before or after it. Not
 * thread-safe.
 */
public final class BlockPieces implements Iterator<VersionBatch> {
  /** Cells in the current pieces of all inputs of a merge. */
  private static final int MERGE_CELLS_MAX = 1 << 20;

  /** Bytes held compactly by all inputs of a merge, and by one of them. */
  private static final int MERGE_HELD_BYTES_MAX = 16 << 20;

  private static final int HELD_BYTES_MAX = 6 << 20;

  /** A column is held as a list of its cells when at most one row in this many has one. */
  private static final int SPARSE_RATIO = 8;

  /** Heap of a cell in such a list, bytes. */
  private static final int LISTED_CELL_BYTES = Integer.BYTES + CellLimits.CELL_BYTES;

  /** A column with a cell in the selected rows {@code first} and {@code last}, and none outside. */
  private record Span(int first, int last, Source source) {}

  /** Gives the cells of the selected rows {@code [from, to)}; null when it knows there are none. */
  private interface Source {
    @Nullable ColumnVector cells(int from, int to);
  }

  private final Block block;
  private final int[] rows;
  private final VersionBatch keys;
  private final int cellsMax;
  private final List<Span> spans = new ArrayList<>();

  /** Per selected row, how many spans start at or before it, and how many end before it. */
  private final int[] started;

  private final int[] ended;
  private long heldBytesLeft;
  private int next;

  /**
   * @param columns positions in {@link Chunk#columns()} to decode
   * @param rows positions in the block to select, ascending; null for all
   * @param keys stations, times and origins of the selected rows, without columns
   * @param inputs how many cursors of this kind are open at once and share the memory
   */
  public BlockPieces(
      Block block, int[] columns, int @Nullable [] rows, VersionBatch keys, int inputs) {
    this.block = block;
    this.keys = keys;
    this.rows = rows == null ? IntStream.range(0, block.rows()).toArray() : rows;
    this.cellsMax = cellsMax(inputs);
    this.heldBytesLeft = Math.min(HELD_BYTES_MAX, MERGE_HELD_BYTES_MAX / inputs);
    this.started = new int[this.rows.length];
    this.ended = new int[this.rows.length + 1];
    for (int column : columns) {
      if (!block.isAbsent(column)) {
        add(column);
      }
    }
    for (int i = 1; i < started.length; i++) {
      started[i] += started[i - 1];
      ended[i] += ended[i - 1];
    }
  }

  /** Whether rows are few enough, or narrow enough, to be decoded as one batch instead. */
  public static boolean isUnnecessary(Block block, int rows, int columns, int inputs) {
    return columns <= CellLimits.NARROW_COLUMNS_MAX
        || ((long) block.rows() * columns <= CellLimits.BATCH_CELLS_MAX
            && (long) rows * columns <= cellsMax(inputs));
  }

  private static int cellsMax(int inputs) {
    return Math.min(CellLimits.BATCH_CELLS_MAX, MERGE_CELLS_MAX / inputs);
  }

  private void add(int column) {
    ColumnVector all = block.column(column);
    byte[] states = all.states();
    int first = -1;
    int last = -1;
    int count = 0;
    for (int i = 0; i < rows.length; i++) {
      if (states[rows[i]] != CellState.ABSENT) {
        first = count++ == 0 ? i : first;
        last = i;
      }
    }
    if (count > 0) {
      spans.add(new Span(first, last, source(column, all, count)));
      started[first]++;
      ended[last + 1]++;
    }
  }

  private Source source(int column, ColumnVector all, int count) {
    // A single cell takes no more than the column's header does already.
    if (count == 1 || (count * SPARSE_RATIO <= block.rows() && hold(count * LISTED_CELL_BYTES))) {
      return listed(all, count);
    }
    if (heldBytesLeft > 0) {
      PackedColumn packed = PackedColumn.of(all);
      if (hold(packed.bytes())) {
        return (from, to) -> packed.gather(Arrays.copyOfRange(rows, from, to));
      }
    }
    return (from, to) ->
        ColumnGather.gather(block.column(column), Arrays.copyOfRange(rows, from, to), to - from);
  }

  private boolean hold(int bytes) {
    heldBytesLeft -= bytes;
    return heldBytesLeft >= 0;
  }

  private Source listed(ColumnVector all, int count) {
    var selected = new int[count];
    for (int i = 0, n = 0; n < count; i++) {
      if (all.states()[rows[i]] != CellState.ABSENT) {
        selected[n++] = i;
      }
    }
    ColumnVector cells = ColumnGather.gather(all, ColumnGather.ints(rows, selected, count), count);
    return (from, to) -> {
      int found = Arrays.binarySearch(selected, from);
      int at = found >= 0 ? found : -found - 1;
      if (at == count || selected[at] >= to) {
        return null;
      }
      var picks = new int[to - from];
      Arrays.fill(picks, -1);
      for (; at < count && selected[at] < to; at++) {
        picks[selected[at] - from] = at;
      }
      return ColumnGather.gather(cells, picks, picks.length);
    };
  }

  @Override
  public boolean hasNext() {
    return next < rows.length;
  }

  /** The next piece, of at least one row. */
  @Override
  public VersionBatch next() {
    if (!hasNext()) {
      throw new NoSuchElementException("the block has no more rows");
    }
    int from = next;
    int to = from + 1;
    while (to < rows.length && (long) (to + 1 - from) * (started[to] - ended[from]) <= cellsMax) {
      to++;
    }
    next = to;
    var columns = new ArrayList<ColumnVector>();
    for (Span span : spans) {
      ColumnVector cells =
          span.first < to && span.last >= from ? span.source.cells(from, to) : null;
      if (cells != null) {
        columns.add(cells);
      }
    }
    VersionBatch some = Batches.slice(keys, from, to);
    ObservationBatch bare = some.rows();
    return new VersionBatch(bare.withColumns(columns), some.origins(), some.origin());
  }
}
