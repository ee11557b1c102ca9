package org.mesohub.node.model.oracle;

import java.util.EnumSet;
import java.util.List;

/** The columns of the model, in the units in which every interface returns them. */
public enum Variable {
  TEMPERATURE("air_temperature", "air_temperature[Cel]"),
  HIGH("air_temperature_maximum", "air_temperature_maximum[Cel]/43200s"),
  LOW("air_temperature_minimum", "air_temperature_minimum[Cel]/43200s"),
  HUMIDITY("relative_humidity", "RELH"),
  PRESSURE("surface_air_pressure", "surface_air_pressure[Pa]"),
  SPEED("wind_speed", "wind_speed[m/s]"),
  DIRECTION("wind_from_direction", "DRCT"),
  GAUGE("precipitation_gauge_total", "precipitation_gauge_total[mm]"),
  LATITUDE("latitude", "SLAT"),
  LONGITUDE("longitude", "SLON"),
  ELEVATION("surface_altitude", "SELV");

  public static final List<Variable> MEASURED = List.copyOf(EnumSet.range(TEMPERATURE, GAUGE));

  /** The name in requests. */
  public final String id;

  /** The heading in files and in the results of {@code get}. */
  public final String label;

  Variable(String id, String label) {
    this.id = id;
    this.label = label;
  }

  /** The columns that a rule for this variable covers. */
  public List<Variable> withExtremes() {
    return this == TEMPERATURE ? List.of(this, HIGH, LOW) : List.of(this);
  }
}
