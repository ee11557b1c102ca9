package org.mesohub.storage.scan.result;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Units;

/**
 * The converted digits of the common values of one scale, which saves a division per value.
 * Immutable.
 */
final class ConversionTable {
  /** With two decimals, the table covers air temperatures in any unit, and wind speeds. */
  private static final int FIRST = -10_000;

  private static final int SIZE = 45_000;

  private record Key(String from, String to, int scale) {}

  /** A table takes less than a millisecond to build, so it is kept only until a collection. */
  private static final Cache<Key, ConversionTable> TABLES =
      Caffeine.newBuilder().weakValues().executor(Runnable::run).build();

  private final Units.Conversion conversion;
  private final int scale;
  private final long[] converted = new long[SIZE];

  private ConversionTable(Key key) {
    this.conversion = Units.conversion(key.from, key.to);
    this.scale = key.scale;
    for (int i = 0; i < SIZE; i++) {
      converted[i] = conversion.digits(FIRST + i, scale);
    }
  }

  static ConversionTable of(String fromUnit, String toUnit, int scale) {
    return TABLES.get(new Key(fromUnit, toUnit, scale), ConversionTable::new);
  }

  /** Converts cells up to the first value that is not in the table, and returns its row. */
  int convert(ColumnVector.Decimals cells, int from, byte[] states, long[] unscaled) {
    byte[] sourceStates = cells.states();
    long[] digits = cells.unscaled();
    long[] table = converted;
    int ownScale = scale;
    byte convertedState = (byte) (scale + conversion.extraDigits());
    for (int row = from; row < states.length; row++) {
      byte state = sourceStates[row];
      long index = digits[row] - FIRST;
      if (state < 0) {
        states[row] = state;
      } else if (state == ownScale
          && index >= 0
          && index < SIZE
          && table[(int) index] != Units.Conversion.NO_DIGITS) {
        states[row] = convertedState;
        unscaled[row] = table[(int) index];
      } else {
        return row;
      }
    }
    return states.length;
  }

  /** The same as {@link Units.Conversion#digits}, for any value. */
  long digits(long digits, int ownScale) {
    long index = digits - FIRST;
    return ownScale == scale && index >= 0 && index < SIZE
        ? converted[(int) index]
        : conversion.digits(digits, ownScale);
  }
}
