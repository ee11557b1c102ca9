package org.mesohub.cli.export.dataset;

import java.math.BigDecimal;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Decimal;

/** Converts decimals to the doubles that stand for them. */
final class Doubles {
  /** Every decimal of 15 digits survives the round trip. */
  private static final long SAFE_END = 1_000_000_000_000_000L;

  private Doubles() {}

  /** The nearest double; NaN if that prints as another number. */
  static double of(long unscaled, int state) {
    if (Math.abs(unscaled) < SAFE_END) {
      return CellState.isNegativeZero(state) ? -0.0 : Decimal.toDouble(unscaled, state);
    }
    BigDecimal exact = BigDecimal.valueOf(unscaled, CellState.scale(state));
    double nearest = Double.parseDouble(exact.toString());
    return BigDecimal.valueOf(nearest).compareTo(exact) == 0 ? nearest : Double.NaN;
  }
}
