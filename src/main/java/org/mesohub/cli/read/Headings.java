package org.mesohub.cli.read;

import java.util.Map;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnLabels;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.UnitSymbols;
import org.mesohub.observation.VariableDictionary;

/** The ways to name a column, as on the command line. */
enum Headings {
  /** {@code RELH} for a column of MesoWest, else as {@link #dictionary}. */
  mesowest,
  /** {@code relative_humidity[%]}. */
  dictionary,
  /** {@code relative humidity (%)}, {@code soil temperature, 1 h, at -0.05 m, sensor 2 (°C)}. */
  readable;

  /** Variables whose ids do not read well. */
  private static final Map<String, String> NAMES =
      Map.ofEntries(
          Map.entry(PlainNames.PRECIPITATION, "precipitation"),
          Map.entry(PlainNames.SINCE_0000_UTC, "precipitation since 00 UTC"),
          Map.entry(VariableDictionary.CLOUD_BASE, "cloud base height"),
          Map.entry("lwe_precipitation_rate", "precipitation rate"),
          Map.entry("surface_altitude", "elevation"),
          Map.entry("dew_point_temperature", "dew point"),
          Map.entry("wind_from_direction", "wind direction"),
          Map.entry("wind_speed_of_gust", "wind gust"),
          Map.entry("air_pressure_at_mean_sea_level", "sea-level pressure"),
          Map.entry("surface_air_pressure", "station pressure"),
          Map.entry("surface_downwelling_shortwave_flux_in_air", "solar radiation"),
          Map.entry("visibility_in_air", "visibility"),
          Map.entry("surface_snow_thickness", "snow depth"),
          Map.entry("thickness_of_snowfall_amount", "snowfall"),
          Map.entry("heat_index_of_air_temperature", "heat index"),
          Map.entry("wind_chill_of_air_temperature", "wind chill"));

  String of(Column column) {
    return switch (this) {
      case mesowest -> VariableDictionary.label(column);
      case dictionary ->
          VariableDictionary.mesowest().contains(column)
              ? ColumnLabels.write(column)
              : VariableDictionary.label(column);
      case readable -> readable(column);
    };
  }

  private static String readable(Column column) {
    var text = new StringBuilder(name(column.variable()));
    if (column.intervalSeconds() != 0) {
      text.append(", ").append(interval(column.intervalSeconds()));
    }
    if (!column.level().isEmpty()) {
      text.append(", at ").append(column.level()).append(" m");
    }
    if (column.sensor() != 0) {
      text.append(", sensor ").append(column.sensor() + 1);
    }
    if (!column.unit().isEmpty()) {
      text.append(" (").append(UnitSymbols.of(column.unit())).append(')');
    }
    return text.toString();
  }

  /** A file's own column keeps its spelling. */
  private static String name(String variable) {
    if (VariableDictionary.variable(variable).isEmpty()) {
      return variable;
    }
    String flagged = PlainNames.flagged(variable);
    return flagged != null
        ? name(flagged) + " flags"
        : NAMES.getOrDefault(variable, variable.replace('_', ' '));
  }

  private static String interval(int seconds) {
    if (seconds % 3_600 == 0) {
      return seconds / 3_600 + " h";
    }
    return seconds % 60 == 0 ? seconds / 60 + " min" : seconds + " s";
  }
}
