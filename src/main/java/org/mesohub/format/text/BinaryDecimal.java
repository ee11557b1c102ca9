package org.mesohub.format.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Decimal;

/**
 * The shortest decimal that stands for a binary number: reading it gives the same number again.
 * Binary sources hold what instruments gave as decimals, and {@code 293.15} is stored in less room,
 * compared exactly and shown as it was measured; {@code 293.1499939} is none of that.
 */
public final class BinaryDecimal {
  /** Result: no finite number, or one that no instrument gives. */
  public static final int NONE = CellState.MISSING;

  /** Numbers beyond this have no place in a decimal of 18 digits with some after the point. */
  private static final double MAX = 1e15;

  /** Signed digits of the last number. */
  public long unscaled;

  /** Takes a number; gives the {@link CellState} of its decimal, or {@link #NONE}. */
  public int of(double value, boolean isDouble) {
    if (!(Math.abs(value) < MAX)) {
      return NONE;
    }
    for (int scale = 0; scale <= CellState.SCALE_MAX; scale++) {
      double scaled = value * Decimal.pow10(scale);
      if (Math.abs(scaled) >= 1e17) {
        break;
      }
      double back = Math.rint(scaled) / Decimal.pow10(scale);
      if (isDouble ? back == value : (float) back == (float) value) {
        unscaled = (long) Math.rint(scaled);
        boolean negative = value < 0 || (value == 0 && 1 / value < 0);
        return CellState.of(negative, unscaled, scale);
      }
    }
    return spelled(isDouble ? Double.toString(value) : Float.toString((float) value));
  }

  /** More digits than a double counts exactly, or nearer to 0 than decimals tell. */
  private int spelled(String text) {
    BigDecimal shortest = new BigDecimal(text);
    int scale = Math.clamp(shortest.scale(), 0, CellState.SCALE_MAX);
    unscaled = shortest.setScale(scale, RoundingMode.HALF_EVEN).unscaledValue().longValueExact();
    return unscaled == 0 ? 2 : scale;
  }
}
