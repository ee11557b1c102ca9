package org.mesohub.weather.statistics.series;

/** Rounds results, so that binary noise never shows. */
public final class Digits {
  private Digits() {}

  /** To six decimal places, and to twelve below a thousandth. */
  public static double round(double value) {
    double size = Math.abs(value);
    double factor = size < 1e-3 ? 1e12 : 1e6;
    return size < 1e9 ? Math.rint(value * factor) / factor + 0.0 : value;
  }

  /** Whether one number is greater than another after {@link #round}; mostly without rounding. */
  static boolean exceeds(double one, double other) {
    return one > other && (one - other > 2e-6 || round(one) > round(other));
  }

  /** To four decimal places, from 0 to 1. */
  public static double share(double value) {
    return Math.rint(Math.clamp(value, 0, 1) * 1e4) / 1e4;
  }
}
