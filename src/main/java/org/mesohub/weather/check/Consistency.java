package org.mesohub.weather.check;

import java.util.List;
import org.mesohub.observation.Column;

/**
 * Two variables of a row of which one cannot exceed the other.
 *
 * @param variable the one that is reported
 * @param sign 1 if it must not be above the other, -1 if not below
 * @param factor of the other, which is 1 unless the limit is only a matter of experience
 * @param tolerance for rounding and different sampling, in the dictionary's unit
 */
record Consistency(String variable, int sign, double factor, String other, double tolerance) {
  static final List<Consistency> ALL =
      List.of(
          new Consistency("dew_point_temperature", 1, "air_temperature", 1.05),
          new Consistency("wind_speed_of_gust", -1, "wind_speed", 0.6),
          new Consistency("wind_speed_maximum", -1, "wind_speed", 0.6),
          new Consistency("wind_speed_of_gust", 1, 3, "wind_speed", 20),
          new Consistency("wind_speed_maximum", 1, 3, "wind_speed", 20),
          new Consistency("air_temperature_minimum", 1, "air_temperature_maximum", 0.05),
          new Consistency("air_temperature_maximum", -1, "air_temperature", 1),
          new Consistency("air_temperature_minimum", 1, "air_temperature", 1),
          new Consistency("relative_humidity_minimum", 1, "relative_humidity_maximum", 0.5),
          new Consistency("relative_humidity_maximum", -1, "relative_humidity", 5),
          new Consistency("relative_humidity_minimum", 1, "relative_humidity", 5));

  Consistency(String variable, int sign, String other, double tolerance) {
    this(variable, sign, 1, other, tolerance);
  }

  /** Whether it relates an extreme to the samples of its sensor. */
  boolean isOfExtreme() {
    return variable.startsWith(other) && factor == 1;
  }

  /** Whether two columns are its variables, of one instrument and of comparable intervals. */
  boolean relates(Column own, Column second) {
    int a = own.intervalSeconds();
    int b = second.intervalSeconds();
    boolean isShort = Math.max(a, b) <= 3_600;
    // A calm day may have a storm.
    return isOfSensor(own, second)
        && (a == b ? isShort || factor == 1 : isShort && Math.min(a, b) == 0);
  }

  /** As {@link #relates}, at any intervals. */
  boolean isOfSensor(Column own, Column second) {
    return own.variable().equals(variable)
        && second.variable().equals(other)
        && own.level().equals(second.level())
        && own.sensor() == second.sensor();
  }

  boolean fails(double value, double second) {
    // Many sources write a gust of 0 for "no gust".
    return sign * (value - factor * second) > tolerance
        && !(value == 0 && variable.equals("wind_speed_of_gust"));
  }
}
