package org.mesohub.query.derived;

import java.util.Arrays;
import org.mesohub.observation.Column;
import org.mesohub.observation.Compass;
import org.mesohub.observation.VariableDictionary;

/**
 * The inputs of one row, in the dictionary's units; NaN where it has none. A missing input is
 * derived from others where that is possible.
 */
final class Air {
  /** What formulas read. */
  enum Input {
    TEMPERATURE("air_temperature"),
    DEW_POINT("dew_point_temperature"),
    HUMIDITY("relative_humidity"),
    SPEED("wind_speed"),
    DIRECTION("wind_from_direction"),
    PRESSURE("surface_air_pressure"),
    ALTIMETER("altimeter_setting"),
    SEA_LEVEL("air_pressure_at_mean_sea_level"),
    ELEVATION("surface_altitude");

    final String variable;

    Input(String variable) {
      this.variable = variable;
    }

    Column column() {
      return Column.decimal(
          variable, 0, VariableDictionary.variable(variable).orElseThrow().unit());
    }
  }

  private final double[] values = new double[Input.values().length];

  Air() {
    Arrays.fill(values, Double.NaN);
  }

  void set(Input input, double value) {
    values[input.ordinal()] = value;
  }

  double get(Input input) {
    return values[input.ordinal()];
  }

  /** A cardinal direction is an index into {@link Compass#POINTS}. */
  double derive(Derived variable) {
    double temperature = get(Input.TEMPERATURE);
    double elevation = get(Input.ELEVATION);
    double speed = get(Input.SPEED);
    double direction = get(Input.DIRECTION);
    return switch (variable) {
      case DEW_POINT -> Formulas.dewPoint(temperature, get(Input.HUMIDITY));
      case HUMIDITY -> humidity();
      case WET_BULB ->
          Formulas.wetBulb(
              temperature, humidity(), or(pressure(), Formulas.standardPressure(elevation)));
      case HEAT_INDEX -> Formulas.heatIndex(temperature, humidity());
      case WIND_CHILL -> Formulas.windChill(temperature, speed);
      case SEA_LEVEL_PRESSURE -> pressure() * Formulas.reduction(temperature, elevation);
      case ALTIMETER -> Formulas.altimeter(pressure(), elevation);
      case STATION_PRESSURE -> pressure();
      case EASTWARD_WIND -> speed == 0 ? 0 : -speed * Math.sin(Math.toRadians(direction));
      case NORTHWARD_WIND -> speed == 0 ? 0 : -speed * Math.cos(Math.toRadians(direction));
      case CARDINAL_DIRECTION ->
          speed == 0 || Double.isNaN(direction)
              ? Double.NaN
              : Compass.sector(direction, Compass.POINTS.size());
    };
  }

  private double humidity() {
    double observed = get(Input.HUMIDITY);
    return Double.isNaN(observed)
        ? Formulas.humidity(get(Input.TEMPERATURE), get(Input.DEW_POINT))
        : observed;
  }

  private double pressure() {
    double elevation = get(Input.ELEVATION);
    double reduced = get(Input.SEA_LEVEL) / Formulas.reduction(get(Input.TEMPERATURE), elevation);
    return or(
        get(Input.PRESSURE),
        or(Formulas.stationPressure(get(Input.ALTIMETER), elevation), reduced));
  }

  private static double or(double value, double otherwise) {
    return Double.isNaN(value) ? otherwise : value;
  }
}
