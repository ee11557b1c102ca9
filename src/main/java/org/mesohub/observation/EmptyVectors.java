package org.mesohub.observation;

import java.util.Arrays;

/**
 * Vectors without any value. They share their arrays, so that a column that is absent or missing in
 * every row of a batch takes no memory per row.
 */
public final class EmptyVectors {
  /** Rows up to which the arrays are shared. */
  private static final int SHARED_ROWS = 65_536;

  private static final byte[] ABSENT = filled(CellState.ABSENT, SHARED_ROWS);
  private static final byte[] MISSING = filled(CellState.MISSING, SHARED_ROWS);
  private static final long[] LONGS = new long[SHARED_ROWS];
  private static final float[] FLOATS = new float[SHARED_ROWS];
  private static final int[] CODES = new int[SHARED_ROWS];
  private static final String[] NO_TEXTS = {};

  private EmptyVectors() {}

  /** A column in which every cell is absent. */
  public static ColumnVector absent(Column column, int rows) {
    return of(column, rows, CellState.ABSENT);
  }

  /**
   * A column in which every cell has one state.
   *
   * @param state {@link CellState#ABSENT} or {@link CellState#MISSING}
   */
  public static ColumnVector of(Column column, int rows, byte state) {
    boolean shared = rows <= SHARED_ROWS;
    byte[] states = !shared ? filled(state, rows) : state == CellState.ABSENT ? ABSENT : MISSING;
    return switch (column.kind()) {
      case DECIMAL ->
          new ColumnVector.Decimals(column, rows, states, shared ? LONGS : new long[rows]);
      case FLOAT32 ->
          new ColumnVector.Floats(column, rows, states, shared ? FLOATS : new float[rows]);
      case TEXT ->
          new ColumnVector.Texts(column, rows, states, shared ? CODES : new int[rows], NO_TEXTS);
    };
  }

  /** Whether a vector shares the arrays of absent columns; takes constant time. */
  public static boolean isSharedAbsent(ColumnVector vector) {
    return vector.states() == ABSENT;
  }

  /** Whether a vector shares the arrays of missing columns; takes constant time. */
  public static boolean isSharedMissing(ColumnVector vector) {
    return vector.states() == MISSING;
  }

  private static byte[] filled(byte state, int rows) {
    var states = new byte[rows];
    Arrays.fill(states, state);
    return states;
  }
}
