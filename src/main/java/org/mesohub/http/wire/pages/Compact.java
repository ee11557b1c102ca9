package org.mesohub.http.wire.pages;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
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

  /** A coordinate to four decimals, which is 11 m; two would be 1 km. */
  static String degrees(double degrees) {
    return BigDecimal.valueOf(Math.round(degrees * 10_000), 4).toPlainString();
  }

  /** A number in JSON; {@code "null"} for NaN. */
  static String json(double value) {
    double scaled = value * SCALE;
    if (!(Math.abs(scaled) < DIGITS_MAX)) {
      return "null";
    }
    long digits = Math.round(scaled);
    boolean inexact = Math.abs(scaled - digits) > 1e-6 || (digits == 0 && value != 0);
    if (inexact && Math.abs(value) < 0.1) {
      // A trace, or 0.1 mm in inches, must not become 0.
      return BigDecimal.valueOf(value).round(SMALL).stripTrailingZeros().toPlainString();
    }
    if (inexact && (Math.abs(digits % 10) == 5 || Math.abs(digits % SCALE) == 50)) {
      // The pages round again, and would turn 8.746 into 8.8 by way of 8.75.
      return BigDecimal.valueOf(value)
          .setScale(6, RoundingMode.HALF_EVEN)
          .stripTrailingZeros()
          .toPlainString();
    }
    return BigDecimal.valueOf(digits, 2).stripTrailingZeros().toPlainString();
  }

  /** Writes an array whose items a function spells as JSON. */
  static <T extends @Nullable Object> void array(
      JsonGenerator json, String name, List<T> items, Function<T, String> spelled)
      throws IOException {
    json.writeArrayFieldStart(name);
    for (T item : items) {
      json.writeRawValue(spelled.apply(item));
    }
    json.writeEndArray();
  }
}
