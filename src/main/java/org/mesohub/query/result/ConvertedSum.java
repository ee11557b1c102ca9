package org.mesohub.query.result;

import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Units;

/**
 * The exact sum of stored decimals, each converted and rounded as {@link CellConversion} does it,
 * without a converted copy. Not thread-safe.
 */
public final class ConvertedSum {
  /** Most bits of one value, so that a batch of them cannot overflow. */
  private static final int VALUE_BITS_MAX = 40;

  private static final long DIGITS_END = Decimal.pow10(CellState.SCALE_MAX);

  private final String fromUnit;
  private final String toUnit;
  private final Units.Conversion conversion;
  private final @Nullable ConversionTable[] tables = new ConversionTable[CellState.SCALE_MAX + 1];
  private long unscaled;
  private int scale;
  private int count;

  public ConvertedSum(String fromUnit, String toUnit) {
    this.fromUnit = fromUnit;
    this.toUnit = toUnit;
    this.conversion = Units.conversion(fromUnit, toUnit);
  }

  public void clear() {
    unscaled = 0;
    scale = 0;
    count = 0;
  }

  /**
   * Adds at most {@link ResultBatches#ROWS_MAX} values of one scale.
   *
   * @return false if a value or the sum is too large, which leaves the sum undefined
   */
  public boolean add(long[] digits, int from, int to, int ownScale) {
    long sum = 0;
    long bits = 0;
    if (conversion.isIdentity()) {
      for (int row = from; row < to; row++) {
        sum += digits[row];
        bits |= Math.abs(digits[row]);
      }
    } else {
      ConversionTable table = table(ownScale);
      for (int row = from; row < to; row++) {
        long converted = table.digits(digits[row], ownScale);
        sum += converted;
        bits |= Math.abs(converted); // NO_DIGITS keeps its highest bit
      }
    }
    count += to - from;
    return bits >>> VALUE_BITS_MAX == 0
        && add(sum, conversion.isIdentity() ? ownScale : ownScale + conversion.extraDigits());
  }

  private boolean add(long sum, int sumScale) {
    int common = Math.max(scale, sumScale);
    try {
      unscaled =
          Math.addExact(
              Math.multiplyExact(unscaled, Decimal.pow10(common - scale)),
              Math.multiplyExact(sum, Decimal.pow10(common - sumScale)));
    } catch (ArithmeticException overflow) {
      return false;
    }
    scale = common;
    return unscaled > -DIGITS_END && unscaled < DIGITS_END;
  }

  private ConversionTable table(int ownScale) {
    ConversionTable table = tables[ownScale];
    if (table == null) {
      table = ConversionTable.of(fromUnit, toUnit, ownScale);
      tables[ownScale] = table;
    }
    return table;
  }

  public long unscaled() {
    return unscaled;
  }

  /** The sum's scale, or {@link CellState#MISSING} without values. */
  public byte state() {
    return count == 0 ? CellState.MISSING : (byte) scale;
  }

  public int count() {
    return count;
  }
}
