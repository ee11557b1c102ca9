package org.mesohub.observation;

/**
 * The state byte of a cell: {@link #ABSENT}, {@link #MISSING}, or non-negative if a value is
 * present. For a decimal, the state is its number of digits after the point, plus {@link
 * #NEGATIVE_ZERO} for a zero with a minus sign. For other kinds it is 0.
 */
public final class CellState {
  /** The row says nothing about this column; in a correction the earlier value stays. */
  public static final byte ABSENT = -1;

  /**
   * The row says explicitly that there is no value; in a correction it replaces the earlier one.
   */
  public static final byte MISSING = -2;

  /**
   * Largest number of digits after the decimal point: the digits are a long, which holds 18 of
   * them.
   */
  public static final int SCALE_MAX = 18;

  /**
   * Added to the scale of a zero with a minus sign, such as {@code -0.00}. It is the first power of
   * two above {@link #SCALE_MAX}, so that a mask recovers the scale.
   */
  public static final int NEGATIVE_ZERO = 32;

  /** States of decimals are below this. */
  public static final int END = NEGATIVE_ZERO + SCALE_MAX + 1;

  private static final int SCALE_MASK = NEGATIVE_ZERO - 1;

  private CellState() {}

  /** Digits after the point of a decimal that is present. */
  public static int scale(int state) {
    return state & SCALE_MASK;
  }

  /** Whether a decimal is a zero with a minus sign. */
  public static boolean isNegativeZero(int state) {
    return state >= NEGATIVE_ZERO;
  }

  /** Returns the state of a decimal with {@code scale} digits after the point. */
  public static int of(boolean negative, long unscaled, int scale) {
    return negative && unscaled == 0 ? scale + NEGATIVE_ZERO : scale;
  }

  /** Whether a row in {@code [from, to)} has a value. */
  public static boolean anyPresent(byte[] states, int from, int to) {
    for (int row = from; row < to; row++) {
      if (states[row] >= 0) {
        return true;
      }
    }
    return false;
  }
}
