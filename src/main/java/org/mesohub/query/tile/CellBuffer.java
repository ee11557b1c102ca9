package org.mesohub.query.tile;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;

/** The cells of one column by row, in five bytes each unless they need more. Not thread-safe. */
final class CellBuffer {
  private byte[] states = {};
  private int[] low = {};

  /** The differences of the numbers from their low halves, over 2^32; null while all are 0. */
  private int @Nullable [] high;

  /** Relative to {@link TileBlock#ROW_SOURCE}; null while all are 0. */
  private int @Nullable [] sources;

  /** Whether no cell was set. */
  boolean isEmpty() {
    return states.length == 0;
  }

  /** Grows to a number of rows. The new cells are absent. */
  void reserve(int rows) {
    int before = states.length;
    if (rows > before) {
      states = Arrays.copyOf(states, rows);
      Arrays.fill(states, before, rows, CellState.ABSENT);
      low = Arrays.copyOf(low, rows);
      high = high == null ? null : Arrays.copyOf(high, rows);
      sources = sources == null ? null : Arrays.copyOf(sources, rows);
    }
  }

  void set(int at, int count, long[] numbers, byte[] cellStates, int @Nullable [] cellSources) {
    System.arraycopy(cellStates, 0, states, at, count);
    long lost = 0;
    for (int i = 0; i < count; i++) {
      low[at + i] = (int) numbers[i];
      lost |= numbers[i] - (int) numbers[i];
    }
    if (lost != 0) {
      high = high == null ? new int[states.length] : high;
      for (int i = 0; i < count; i++) {
        high[at + i] = (int) ((numbers[i] - (int) numbers[i]) >> Integer.SIZE);
      }
    }
    if (cellSources != null) {
      sources = sources == null ? new int[states.length] : sources;
      for (int i = 0; i < count; i++) {
        sources[at + i] = cellSources[i] - TileBlock.ROW_SOURCE;
      }
    }
  }

  /** Copies the cells of {@code rows[from]} and the following rows. */
  void gather(int[] rows, int from, int count, BlockWriter into) {
    long[] numbers = into.values;
    for (int i = 0; i < count; i++) {
      numbers[i] = low[rows[from + i]];
      into.states[i] = states[rows[from + i]];
    }
    for (int i = 0; high != null && i < count; i++) {
      numbers[i] += (long) high[rows[from + i]] << Integer.SIZE;
    }
    Arrays.fill(into.sources, 0, count, TileBlock.ROW_SOURCE);
    for (int i = 0; sources != null && i < count; i++) {
      into.sources[i] += sources[rows[from + i]];
    }
  }

  long heapBytes() {
    int ints = 1 + (high == null ? 0 : 1) + (sources == null ? 0 : 1);
    return (1L + Integer.BYTES * ints) * states.length;
  }
}
