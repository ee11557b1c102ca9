package org.mesohub.observation;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * The cells of one column while rows are added; those that are not set are {@link
 * CellState#ABSENT}. Rows must be below the capacity. Not thread-safe.
 */
public final class ColumnBuilder {
  private final Column column;
  private final Map<String, Integer> dictionary = new HashMap<>();
  private byte[] states = new byte[0];
  private long[] longs = new long[0];
  private float[] floats = new float[0];
  private int[] ints = new int[0];
  private long textBytes;

  public ColumnBuilder(Column column, int capacity) {
    this.column = column;
    grow(capacity);
  }

  public Column column() {
    return column;
  }

  /** Sets the capacity, in rows. */
  public void grow(int capacity) {
    int from = states.length;
    if (capacity == from) {
      return;
    }
    states = Arrays.copyOf(states, capacity);
    Arrays.fill(states, Math.min(from, capacity), capacity, CellState.ABSENT);
    switch (column.kind()) {
      case DECIMAL -> longs = Arrays.copyOf(longs, capacity);
      case FLOAT32 -> floats = Arrays.copyOf(floats, capacity);
      case TEXT -> ints = Arrays.copyOf(ints, capacity);
    }
  }

  /** Sets a number by its digits and the {@link CellState} that tells how it is spelled. */
  public void decimal(int row, long unscaled, int state) {
    longs[row] = unscaled;
    states[row] = (byte) state;
  }

  public void float32(int row, float value) {
    floats[row] = value;
    states[row] = 0;
  }

  public void text(int row, String value) {
    int known = dictionary.size();
    int code = dictionary.computeIfAbsent(value, v -> dictionary.size());
    textBytes += code == known ? CellLimits.TEXT_OVERHEAD_BYTES + value.length() : 0;
    ints[row] = code;
    states[row] = 0;
  }

  /** Gives the rows {@code from} to {@code to - 1} one text. */
  public void text(int from, int to, String value) {
    text(from, value);
    Arrays.fill(ints, from + 1, to, ints[from]);
    Arrays.fill(states, from + 1, to, (byte) 0);
  }

  /** Heap of the distinct texts so far, an estimate. */
  public long textBytes() {
    return textBytes;
  }

  /** Whether nothing is held: no text, and no cell up to and including a row. */
  public boolean isEmptyThrough(int row) {
    for (int i = Math.min(row, states.length - 1); i >= 0; i--) {
      if (states[i] != CellState.ABSENT) {
        return false;
      }
    }
    return dictionary.isEmpty();
  }

  /** Sets a cell to the one that another builder of the same column has. */
  public void copy(int row, ColumnBuilder source, int sourceRow) {
    byte state = source.states[sourceRow];
    if (state < 0) {
      states[row] = state;
      return;
    }
    copy(row, source.vector(sourceRow + 1), sourceRow);
  }

  /** Sets a cell to the one that a vector of the same column has. */
  public void copy(int row, ColumnVector cells, int sourceRow) {
    byte state = cells.states()[sourceRow];
    if (state < 0) {
      states[row] = state;
    } else if (cells instanceof ColumnVector.Decimals decimals) {
      decimal(row, decimals.unscaled()[sourceRow], state);
    } else if (cells instanceof ColumnVector.Floats values) {
      float32(row, values.values()[sourceRow]);
    } else if (cells instanceof ColumnVector.Texts texts) {
      text(row, texts.dictionary()[texts.codes()[sourceRow]]);
    }
  }

  public void missing(int row) {
    states[row] = CellState.MISSING;
  }

  /** Takes back what was set. */
  public void absent(int row) {
    states[row] = CellState.ABSENT;
  }

  /** The first rows as a vector, which takes the arrays over. */
  public ColumnVector vector(int rows) {
    return switch (column.kind()) {
      case DECIMAL -> new ColumnVector.Decimals(column, rows, states, longs);
      case FLOAT32 -> new ColumnVector.Floats(column, rows, states, floats);
      case TEXT -> {
        var texts = new String[dictionary.size()];
        dictionary.forEach((text, code) -> texts[code] = text);
        yield new ColumnVector.Texts(column, rows, states, ints, texts);
      }
    };
  }
}
