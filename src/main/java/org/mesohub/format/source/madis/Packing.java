package org.mesohub.format.source.madis;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.observation.Decimal;

/**
 * How a netCDF variable holds numbers in few bytes: {@code value = packed * scale + offset} (CF
 * conventions, 8.1).
 *
 * @param decimals digits after the point that values have; what floating-point arithmetic adds to
 *     them is none of the data
 */
record Packing(double scale, double offset, int decimals) {
  /** Digits that are kept beyond those that tell neighbouring values apart. */
  private static final int DIGITS_MORE = 3;

  private static final int DECIMALS_MAX = 9;

  /**
   * That of a variable; null when it is not packed.
   *
   * @param scale attribute {@code scale_factor}, null when there is none
   * @param offset attribute {@code add_offset}, the same
   * @throws FormatException when one of them is no number by which values can be found
   */
  static @Nullable Packing of(String variable, @Nullable Object scale, @Nullable Object offset) {
    if (scale == null && offset == null) {
      return null;
    }
    double factor = number(variable, "scale_factor", scale, 1);
    double summand = number(variable, "add_offset", offset, 0);
    if (factor == 0) {
      throw unreadable(variable, "scale_factor", scale);
    }
    int resolution = (int) Math.ceil(-Math.log10(Math.abs(factor))) + DIGITS_MORE;
    int exact = Math.max(decimals(factor), decimals(summand));
    int decimals = Math.max(0, Math.min(exact, Math.min(resolution, DECIMALS_MAX)));
    return factor == 1 && summand == 0 ? null : new Packing(factor, summand, decimals);
  }

  private static double number(String variable, String name, @Nullable Object value, double none) {
    if (value == null) {
      return none;
    }
    if (value instanceof Double number && Double.isFinite(number)) {
      // A float is what it was written as: 0.01, not 0.009999999776.
      float narrow = number.floatValue();
      return narrow == number ? Double.parseDouble(Float.toString(narrow)) : number;
    }
    throw unreadable(variable, name, value);
  }

  private static FormatException unreadable(String variable, String name, @Nullable Object value) {
    return new FormatException(
        "the netCDF variable %s is packed with a %s of '%s', from which values cannot be decoded; unpack it (ncpdq -U IN OUT)"
            .formatted(variable, name, value));
  }

  private static int decimals(double value) {
    return BigDecimal.valueOf(value).stripTrailingZeros().scale();
  }

  double unpacked(double packed) {
    double value = packed * scale + offset;
    double power = Decimal.pow10(decimals);
    return Math.rint(value * power) / power;
  }
}
