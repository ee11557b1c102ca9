package org.mesohub.web.table;

import java.math.BigDecimal;
import java.math.MathContext;
import org.mesohub.observation.CellState;

/** Computed numbers as decimals. */
final class Numbers {
  /** Digits kept, more than any sensor has. */
  static final MathContext DIGITS = new MathContext(9);

  private Numbers() {}

  /** A finite number that a decimal of 18 digits can hold. */
  static BigDecimal rounded(double value) {
    return rounded(new BigDecimal(value, DIGITS));
  }

  static BigDecimal rounded(BigDecimal value) {
    BigDecimal digits = value.round(DIGITS).stripTrailingZeros();
    BigDecimal plain = digits.scale() < 0 ? digits.setScale(0) : digits;
    if (plain.scale() > CellState.SCALE_MAX) {
      return BigDecimal.ZERO;
    }
    return plain.precision() > CellState.SCALE_MAX
        ? BigDecimal.valueOf(value.signum() > 0 ? Long.MAX_VALUE / 10 : Long.MIN_VALUE / 10)
        : plain;
  }
}
