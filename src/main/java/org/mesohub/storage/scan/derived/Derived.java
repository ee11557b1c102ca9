package org.mesohub.storage.scan.derived;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.storage.scan.derived.Air.Input;

/** The variables that can be derived. */
public enum Derived {
  DEW_POINT("dew_point_temperature", "Cel"),
  HUMIDITY("relative_humidity", "%"),
  WET_BULB("wet_bulb_temperature", "Cel"),
  HEAT_INDEX("heat_index_of_air_temperature", "Cel"),
  WIND_CHILL("wind_chill_of_air_temperature", "Cel"),
  SEA_LEVEL_PRESSURE("air_pressure_at_mean_sea_level", "Pa"),
  ALTIMETER("altimeter_setting", "Pa"),
  STATION_PRESSURE("surface_air_pressure", "Pa"),
  EASTWARD_WIND("eastward_wind", "m/s"),
  NORTHWARD_WIND("northward_wind", "m/s"),
  CARDINAL_DIRECTION("wind_cardinal_direction", ""),
  VAPOUR_PRESSURE_DEFICIT("water_vapor_saturation_deficit_in_air", "kPa");

  private final String variable;
  private final String unit;

  Derived(String variable, String unit) {
    this.variable = variable;
    this.unit = unit;
  }

  /** By its id, or by a source's name for it. */
  public static Optional<Derived> named(String name) {
    String id = VariableDictionary.named(name).map(named -> named.variable().id()).orElse(name);
    return Stream.of(values()).filter(one -> one.variable.equals(id)).findFirst();
  }

  /** Those among the variables of a query; if it names none, all but the deficit. */
  public static List<Derived> among(List<String> names) {
    return names.isEmpty()
        ? Stream.of(values()).filter(one -> one != VAPOUR_PRESSURE_DEFICIT).toList()
        : names.stream().flatMap(name -> named(name).stream()).distinct().toList();
  }

  /** Those that some variables, which may include {@code surface_altitude}, suffice to derive. */
  public static List<Derived> from(Set<String> variables) {
    List<Air> samples = List.of(Air.sample(variables, false), Air.sample(variables, true));
    return Stream.of(values())
        .filter(one -> samples.stream().anyMatch(air -> !Double.isNaN(air.derive(one))))
        .toList();
  }

  /** The variable that a condition tests, if it can be derived. */
  public static Optional<Derived> testedBy(Condition condition) {
    List<String> common = VariableNames.common(condition.variable());
    return named(common.isEmpty() ? condition.variable() : common.get(0));
  }

  /** Whether a condition tests one of some variables. */
  public static boolean isTested(Condition condition, List<Derived> derived) {
    return testedBy(condition).filter(derived::contains).isPresent();
  }

  /** The variable whose choice of unit applies to one: wind components follow the speed. */
  public static String unitVariable(String variable) {
    return variable.equals(EASTWARD_WIND.variable) || variable.equals(NORTHWARD_WIND.variable)
        ? Input.SPEED.variable
        : variable;
  }

  public String variable() {
    return variable;
  }

  /** In the dictionary's unit. */
  public Column column() {
    return new Column(
        variable, "", 0, 0, unit, unit.isEmpty() ? ValueKind.TEXT : ValueKind.DECIMAL);
  }

  /** Whether stations commonly report it themselves. */
  public boolean isMeasured() {
    return Stream.of(Input.values()).anyMatch(input -> input.variable.equals(variable));
  }

  public boolean needsElevation() {
    return inputs().contains(Input.ELEVATION);
  }

  /** The variables that it may be derived from. */
  public List<String> inputVariables() {
    return inputs().stream().map(input -> input.variable).toList();
  }

  Set<Input> inputs() {
    return switch (this) {
      case DEW_POINT, HUMIDITY, HEAT_INDEX, VAPOUR_PRESSURE_DEFICIT ->
          EnumSet.of(Input.TEMPERATURE, Input.DEW_POINT, Input.HUMIDITY);
      case WET_BULB -> EnumSet.complementOf(EnumSet.of(Input.SPEED, Input.DIRECTION));
      case WIND_CHILL -> EnumSet.of(Input.TEMPERATURE, Input.SPEED);
      case SEA_LEVEL_PRESSURE, ALTIMETER, STATION_PRESSURE ->
          EnumSet.of(
              Input.TEMPERATURE, Input.PRESSURE, Input.ALTIMETER, Input.SEA_LEVEL, Input.ELEVATION);
      case EASTWARD_WIND, NORTHWARD_WIND, CARDINAL_DIRECTION ->
          EnumSet.of(Input.SPEED, Input.DIRECTION);
    };
  }
}
