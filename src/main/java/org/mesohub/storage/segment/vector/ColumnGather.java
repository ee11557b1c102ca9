package org.mesohub.storage.segment.vector;

import java.util.Arrays;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.EmptyVectors;

/** Picks cells of a column into a new vector. */
public final class ColumnGather {
  private ColumnGather() {}

  /** Cell {@code i} is that of row {@code rows[i]}, or absent where this is negative. */
  public static ColumnVector gather(ColumnVector vector, int[] rows, int count) {
    if (EmptyVectors.isSharedAbsent(vector)) {
      return EmptyVectors.absent(vector.column(), count);
    }
    if (EmptyVectors.isSharedMissing(vector)
        && Arrays.stream(rows, 0, count).allMatch(row -> row >= 0)) {
      return EmptyVectors.of(vector.column(), count, CellState.MISSING);
    }
    byte[] states = states(vector.states(), rows, count);
    if (vector instanceof ColumnVector.Decimals decimals) {
      return new ColumnVector.Decimals(
          decimals.column(), count, states, longs(decimals.unscaled(), rows, count));
    }
    if (vector instanceof ColumnVector.Floats floats) {
      return new ColumnVector.Floats(
          floats.column(), count, states, floats(floats.values(), rows, count));
    }
    var texts = (ColumnVector.Texts) vector;
    return new ColumnVector.Texts(
        texts.column(), count, states, ints(texts.codes(), rows, count), texts.dictionary());
  }

  private static byte[] states(byte[] from, int[] rows, int count) {
    var to = new byte[count];
    for (int i = 0; i < count; i++) {
      int row = rows[i];
      to[i] = row < 0 ? CellState.ABSENT : from[row];
    }
    return to;
  }

  public static byte[] bytes(byte[] from, int[] rows, int count) {
    var to = new byte[count];
    for (int i = 0; i < count; i++) {
      to[i] = from[rows[i]];
    }
    return to;
  }

  public static long[] longs(long[] from, int[] rows, int count) {
    var to = new long[count];
    for (int i = 0; i < count; i++) {
      int row = rows[i];
      to[i] = row < 0 ? 0 : from[row];
    }
    return to;
  }

  private static float[] floats(float[] from, int[] rows, int count) {
    var to = new float[count];
    for (int i = 0; i < count; i++) {
      int row = rows[i];
      to[i] = row < 0 ? 0 : from[row];
    }
    return to;
  }

  public static int[] ints(int[] from, int[] rows, int count) {
    var to = new int[count];
    for (int i = 0; i < count; i++) {
      int row = rows[i];
      to[i] = row < 0 ? 0 : from[row];
    }
    return to;
  }

  /** A copy with other states, in which cells without a value are 0. */
  public static ColumnVector withStates(ColumnVector vector, byte[] states) {
    int size = vector.size();
    if (vector instanceof ColumnVector.Decimals decimals) {
      long[] unscaled = Arrays.copyOf(decimals.unscaled(), size);
      for (int row = 0; row < size; row++) {
        unscaled[row] = states[row] < 0 ? 0 : unscaled[row];
      }
      return new ColumnVector.Decimals(decimals.column(), size, states, unscaled);
    }
    if (vector instanceof ColumnVector.Floats floats) {
      float[] values = Arrays.copyOf(floats.values(), size);
      for (int row = 0; row < size; row++) {
        values[row] = states[row] < 0 ? 0 : values[row];
      }
      return new ColumnVector.Floats(floats.column(), size, states, values);
    }
    var texts = (ColumnVector.Texts) vector;
    int[] codes = Arrays.copyOf(texts.codes(), size);
    for (int row = 0; row < size; row++) {
      codes[row] = states[row] < 0 ? 0 : codes[row];
    }
    return new ColumnVector.Texts(texts.column(), size, states, codes, texts.dictionary());
  }
}
