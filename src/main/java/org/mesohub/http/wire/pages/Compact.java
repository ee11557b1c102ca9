package org.mesohub.http.wire.pages;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import org.mesohub.format.ByteBuilder;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;

/** Numbers for pictures: no more digits than an eye can use. */
final class Compact {
  /** Two digits after the point, unless the pages would round them differently. */
  private static final int SCALE = 100;

  private static final MathContext SMALL = new MathContext(6);
  private static final long DIGITS_MAX = 1_000_000_000_000_000L;

  private Compact() {}

  /** A cell as a number; NaN when there is none. */
  static double value(ColumnVector cells, int row) {
    if (cells instanceof ColumnVector.Decimals decimals && cells.isPresent(row)) {
      int scale = CellState.scale(decimals.states()[row]);
      return decimals.unscaled()[row] / (double) Decimal.pow10(scale);
    }
    return Double.NaN;
  }

  /** Appends a coordinate to four decimals, which is 11 m; two would be 1 km. */
  static void appendDegrees(ByteBuilder out, double degrees) {
    out.append(BigDecimal.valueOf(Math.round(degrees * 10_000), 4).toPlainString());
  }

  /** Appends a number in JSON; null for NaN. */
  static void append(ByteBuilder out, double value) {
    double scaled = value * SCALE;
    if (!(Math.abs(scaled) < DIGITS_MAX)) {
      out.append("null");
      return;
    }
    long digits = Math.round(scaled);
    boolean inexact = Math.abs(scaled - digits) > 1e-6 || (digits == 0 && value != 0);
    if (inexact && Math.abs(value) < 0.1) {
      // A trace, or 0.1 mm in inches, must not become 0.
      out.append(BigDecimal.valueOf(value).round(SMALL).stripTrailingZeros().toPlainString());
      return;
    }
    if (inexact && (Math.abs(digits % 10) == 5 || Math.abs(digits % SCALE) == 50)) {
      // The pages round again, and would turn 8.746 into 8.8 by way of 8.75.
      out.append(
          BigDecimal.valueOf(value)
              .setScale(6, RoundingMode.HALF_EVEN)
              .stripTrailingZeros()
              .toPlainString());
      return;
    }
    if (digits < 0) {
      out.append('-');
      digits = -digits;
    }
    out.append(Long.toString(digits / SCALE));
    int rest = (int) (digits % SCALE);
    if (rest > 0) {
      out.append('.');
      out.append((char) ('0' + rest / 10));
      if (rest % 10 > 0) {
        out.append((char) ('0' + rest % 10));
      }
    }
  }
}
