package org.mesohub.weather.statistics;

import org.mesohub.Internal;
import org.mesohub.observation.Units;

/** The degree days of one day. All temperatures are in one unit. */
@Internal
public final class DegreeDays {
  /** Degrees Celsius; a higher base without a unit is more likely in degrees Fahrenheit. */
  public static final double BASE_MAX = 30;

  private static final String FAHRENHEIT = "[degF]";

  private DegreeDays() {}

  /** The base of a request that names none, by the unit of its result. */
  public static Threshold defaultBase(boolean growing, String unit) {
    return Units.code(unit).orElse(unit).equals(FAHRENHEIT)
        ? new Threshold(growing ? 50 : 65, FAHRENHEIT)
        : new Threshold(growing ? 10 : 18, "Cel");
  }

  public static double below(double base, double mean) {
    return Math.max(0, base - mean);
  }

  /**
   * With a cap, the modified method limits both extremes to the range from base to cap, or the mean
   * if that is not halfway between two extremes.
   *
   * @param cap NaN for none
   */
  public static double above(double base, double cap, double low, double mean, double high) {
    if (Double.isNaN(cap)) {
      return Math.max(0, mean - base);
    }
    return Double.isNaN(low + mean + high) || Math.abs((low + high) / 2 - mean) > 1e-3
        ? clamped(base, cap, mean) - base
        : (clamped(base, cap, low) + clamped(base, cap, high)) / 2 - base;
  }

  private static double clamped(double base, double cap, double temperature) {
    return Math.max(base, Math.min(cap, temperature));
  }
}
