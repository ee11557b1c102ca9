package org.mesohub.storage.scan.tile;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;

/** The cells of one column by row, in four bytes each unless they need more. Not thread-safe. */
final class CellBuffer {
  private static final int ABSENT = CellState.ABSENT & 0xff;

  /** The low 24 bits of the number, then the state. */
  private int[] cells = {};

  /** What the numbers have beyond the signed value of those bits; null while all are 0. */
  private long @Nullable [] rests;

  /** Relative to {@link TileBlock#ROW_SOURCE}; null while all are 0. */
  private int @Nullable [] sources;

  /** The rows before this one are initialised. */
  private int filled;

  /** Whether no cell was set. */
  boolean isEmpty() {
    return filled == 0;
  }

  /** Makes the cells absent that were not set before a row. */
  void fillTo(int row, int capacity) {
    if (capacity > cells.length) {
      cells = Arrays.copyOf(cells, capacity);
      rests = rests == null ? null : Arrays.copyOf(rests, capacity);
      sources = sources == null ? null : Arrays.copyOf(sources, capacity);
    }
    Arrays.fill(cells, filled, row, ABSENT);
    filled = row;
  }

  void append(int count, long[] numbers, byte[] states, int @Nullable [] cellSources) {
    int at = filled;
    int[] into = cells;
    long lost = 0;
    for (int i = 0; i < count; i++) {
      int shifted = (int) numbers[i] << Byte.SIZE;
      into[at + i] = shifted | (states[i] & 0xff);
      lost |= numbers[i] ^ (shifted >> Byte.SIZE);
    }
    if (lost != 0) {
      rests = rests == null ? new long[into.length] : rests;
      for (int i = 0; i < count; i++) {
        rests[at + i] = numbers[i] - (into[at + i] >> Byte.SIZE);
      }
    }
    if (cellSources != null) {
      sources = sources == null ? new int[into.length] : sources;
      for (int i = 0; i < count; i++) {
        sources[at + i] = cellSources[i] - TileBlock.ROW_SOURCE;
      }
    }
    filled += count;
  }

  /** Writes the cells of {@code rows[from]} and the following rows as a block. */
  void write(int[] rows, int from, int count, BlockWriter block, Tile.Encoder tile) {
    long[] numbers = block.values;
    byte[] states = block.states;
    int[] all = cells;
    long seen = 0;
    for (int i = 0; i < count; i++) {
      int cell = all[rows[from + i]];
      numbers[i] = cell >> Byte.SIZE;
      states[i] = (byte) cell;
      seen |= 1L << cell;
    }
    for (int i = 0; rests != null && i < count; i++) {
      numbers[i] += rests[rows[from + i]];
    }
    for (int i = 0; sources != null && i < count; i++) {
      block.sources[i] = sources[rows[from + i]] + TileBlock.ROW_SOURCE;
    }
    block.write(count, seen, tile);
  }

  long heapBytes() {
    int ints = 1 + (rests == null ? 0 : 2) + (sources == null ? 0 : 1);
    return (long) Integer.BYTES * ints * cells.length;
  }
}
