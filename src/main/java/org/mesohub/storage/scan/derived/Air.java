package org.mesohub.storage.scan.derived;

import java.util.Set;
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
    TEMPERATURE("air_temperature", 5, 30),
    DEW_POINT("dew_point_temperature", 0, 20),
    HUMIDITY("relative_humidity", 70, 55),
    SPEED("wind_speed", 5, 5),
    DIRECTION("wind_from_direction", 90, 90),
    PRESSURE("surface_air_pressure", 100_000, 100_000),
    ALTIMETER("altimeter_setting", 101_000, 101_000),
    SEA_LEVEL("air_pressure_at_mean_sea_level", 101_000, 101_000),
    ELEVATION("surface_altitude", 100, 100);

    final String variable;

    /** Values of a cold and of a hot day: every formula is defined for one of them. */
    private final double cold;

    private final double hot;

    Input(String variable, double cold, double hot) {
      this.variable = variable;
      this.cold = cold;
      this.hot = hot;
    }

    Column column() {
      return Column.decimal(
          variable, 0, VariableDictionary.variable(variable).orElseThrow().unit());
    }
  }

  private final double[][] values;
  private int row;

  /**
   * @param values by input and row
   */
  Air(double[][] values) {
    this.values = values;
  }

  /** Moves to a row. */
  Air at(int next) {
    row = next;
    return this;
  }

  /** A sample row that has only the inputs among some variables. */
  static Air sample(Set<String> variables, boolean hot) {
    var air = new Air(new double[Input.values().length][1]);
    for (Input input : Input.values()) {
      double value = hot ? input.hot : input.cold;
      air.set(input, variables.contains(input.variable) ? value : Double.NaN);
    }
    return air;
  }

  void set(Input input, double value) {
    values[input.ordinal()][row] = value;
  }

  double get(Input input) {
    return values[input.ordinal()][row];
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
      case WET_BULB -> {
        double pressure = pressure();
        yield Formulas.wetBulb(
            temperature,
            humidity(),
            Double.isNaN(pressure) ? Formulas.standardPressure(elevation) : pressure);
      }
      case HEAT_INDEX -> Formulas.heatIndex(temperature, humidity());
      case VAPOUR_PRESSURE_DEFICIT -> Formulas.deficit(temperature, humidity()) / 1_000;
      case WIND_CHILL -> Formulas.windChill(temperature, speed);
      case SEA_LEVEL_PRESSURE -> pressure() * Formulas.reduction(temperature, elevation);
      case ALTIMETER -> Formulas.altimeter(pressure(), elevation);
      case STATION_PRESSURE -> pressure();
      case EASTWARD_WIND -> speed == 0 ? 0 : -speed * Compass.east(direction);
      case NORTHWARD_WIND -> speed == 0 ? 0 : -speed * Compass.north(direction);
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
    double pressure = get(Input.PRESSURE);
    if (Double.isNaN(pressure)) {
      pressure = Formulas.stationPressure(get(Input.ALTIMETER), elevation);
    }
    return Double.isNaN(pressure)
        ? get(Input.SEA_LEVEL) / Formulas.reduction(get(Input.TEMPERATURE), elevation)
        : pressure;
  }
}
