package org.mesohub.observation;

import java.util.Arrays;

/**
 * The cells of one column for the rows of one batch. Arrays are shared, not copied, and must not be
 * changed once the vector is in a batch; they may be longer than {@link #size()}. Values of cells
 * that are not present are 0 and mean nothing.
 */
public sealed interface ColumnVector
    permits ColumnVector.Decimals, ColumnVector.Floats, ColumnVector.Texts {
  Column column();

  /** Number of rows. */
  int size();

  /** One {@link CellState} per row. */
  byte[] states();

  /** Whether a value is present at a row. */
  default boolean isPresent(int row) {
    return states()[row] >= 0;
  }

  /** The value of a numeric column at a row where it is present. */
  default double doubleAt(int row) {
    return this instanceof Decimals decimals
        ? Decimal.toDouble(decimals.unscaled()[row], decimals.states()[row])
        : ((Floats) this).values()[row];
  }

  /** The same cells, with the missing ones absent. */
  default ColumnVector withoutMissing() {
    byte[] kept = states();
    for (int row = 0; row < size(); row++) {
      if (kept[row] == CellState.MISSING) {
        kept = kept == states() ? Arrays.copyOf(kept, size()) : kept;
        kept[row] = CellState.ABSENT;
      }
    }
    return switch (this) {
      case Decimals cells -> new Decimals(column(), size(), kept, cells.unscaled());
      case Floats cells -> new Floats(column(), size(), kept, cells.values());
      case Texts cells -> new Texts(column(), size(), kept, cells.codes(), cells.dictionary());
    };
  }

  /** Copies the first rows of a numeric column into arrays that the caller may change. */
  default ColumnVector copyNumbers(int rows) {
    byte[] copied = Arrays.copyOf(states(), rows);
    return this instanceof Decimals decimals
        ? new Decimals(column(), rows, copied, Arrays.copyOf(decimals.unscaled(), rows))
        : new Floats(column(), rows, copied, Arrays.copyOf(((Floats) this).values(), rows));
  }

  /**
   * Decimal values: {@code unscaled * 10^-}{@link CellState#scale scale}.
   *
   * @param unscaled signed digits per row, absolute value below 10^18
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Decimals(Column column, int size, byte[] states, long[] unscaled)
      implements ColumnVector {}

  /**
   * Binary32 values.
   *
   * @param values one per row; never NaN or infinite where present
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Floats(Column column, int size, byte[] states, float[] values) implements ColumnVector {
    /** From the bits of each value, in the low half of a long. */
    public static Floats ofBits(Column column, int size, byte[] states, long[] bits) {
      var values = new float[size];
      for (int row = 0; row < size; row++) {
        values[row] = Float.intBitsToFloat((int) bits[row]);
      }
      return new Floats(column, size, states, values);
    }
  }

  /**
   * Text values by dictionary.
   *
   * @param codes index into {@code dictionary} per row
   * @param dictionary distinct texts in no particular order, each at most 1,024 UTF-8 bytes
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Texts(Column column, int size, byte[] states, int[] codes, String[] dictionary)
      implements ColumnVector {}
}
