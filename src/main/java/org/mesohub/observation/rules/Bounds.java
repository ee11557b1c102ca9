package org.mesohub.observation.rules;

/**
 * Bounds on the values of some cells.
 *
 * @param error how far the true bounds may lie from these
 * @param attained whether some value lies at each bound
 */
public record Bounds(double min, double max, double error, boolean attained) {
  static final Bounds UNKNOWN =
      new Bounds(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY, 0, false);

  /** Above the relative error of a float. */
  private static final double FLOAT_ERROR = 1e-6;

  public static Bounds of(double min, double max) {
    return new Bounds(min, max, 0, true);
  }

  /** No value is less. */
  public double lower() {
    return min - error;
  }

  /** No value is greater. */
  public double upper() {
    return max + error;
  }

  /** Of values that are each within one or the other. */
  Bounds union(Bounds other) {
    return new Bounds(
        Math.min(min, other.min), Math.max(max, other.max), Math.max(error, other.error), false);
  }

  /** After {@code gain * value + offset}. */
  Bounds mapped(double gain, double offset) {
    double magnitude = Math.max(Math.abs(min), Math.abs(max)) * Math.abs(gain) + Math.abs(offset);
    double a = min * gain + offset;
    double b = max * gain + offset;
    return Double.isFinite(magnitude)
        ? new Bounds(
            Math.min(a, b),
            Math.max(a, b),
            error * Math.abs(gain) + FLOAT_ERROR * magnitude,
            attained)
        : UNKNOWN;
  }
}
