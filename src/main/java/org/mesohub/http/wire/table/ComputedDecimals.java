package org.mesohub.http.wire.table;

import java.math.BigDecimal;
import java.math.MathContext;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Decimal;

/** Computed numbers as decimals. */
final class ComputedDecimals {
  /** Digits kept, more than any sensor has. */
  static final MathContext DIGITS = new MathContext(9);

  /** The least number with more than {@link #DIGITS}. */
  private static final long DIGITS_END = 1_000_000_000;

  private ComputedDecimals() {}

  /** A decimal divided by a positive count, with the digits of {@link #rounded}. */
  static Decimal quotient(long unscaled, int scale, long count) {
    long dividend = Math.abs(unscaled);
    if (count >= DIGITS_END || dividend < 0 || dividend >= count * DIGITS_END) {
      BigDecimal exact =
          rounded(BigDecimal.valueOf(unscaled, scale).divide(BigDecimal.valueOf(count), DIGITS));
      return new Decimal(exact.unscaledValue().longValue(), exact.scale());
    }
    int places = scale;
    while (count > 1 && dividend != 0 && dividend < count * (DIGITS_END / 10)) {
      dividend *= 10;
      places++;
    }
    long digits = (dividend + count / 2) / count;
    while (places > 0 && digits % 10 == 0) {
      digits /= 10;
      places--;
    }
    return places > CellState.SCALE_MAX
        ? new Decimal(0, 0)
        : new Decimal(unscaled < 0 ? -digits : digits, places);
  }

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
