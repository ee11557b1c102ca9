package org.mesohub.format.binary.cf;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;

/** The dictionary's variables by standard name, with CF's aliases and those of data centres. */
final class StandardNames {
  /** The opposite of the dictionary's direction. */
  static final String WIND_TO = "wind_to_direction";

  private static final Map<String, String> IDS = new HashMap<>();

  /** Variables that a standard name includes, so that the variable's name may select one. */
  private static final Map<String, List<String>> NARROWER =
      Map.of(
          "air_pressure", List.of("air_pressure_at_mean_sea_level", "altimeter_setting"),
          "wind_speed", List.of("wind_speed_of_gust", "peak_wind_speed"),
          "wind_from_direction", List.of("wind_gust_from_direction", "peak_wind_from_direction"));

  static {
    for (Variable variable : VariableDictionary.variables()) {
      if (!variable.unit().isEmpty()) {
        IDS.put(variable.id(), variable.id());
        IDS.put(variable.cfName() == null ? variable.id() : variable.cfName(), variable.id());
      }
    }
    // CF measures it from sea level, the dictionary from the ground.
    IDS.remove(VariableDictionary.CLOUD_BASE);
    alias("surface_altitude", "altitude height_above_mean_sea_level");
    alias("water_temperature", "sea_water_temperature sea_surface_temperature");
    alias("air_pressure_at_mean_sea_level", "air_pressure_at_sea_level");
    alias("surface_air_pressure", "air_pressure");
    alias("wind_from_direction", WIND_TO);
    alias("wind_speed_of_gust", "gust");
    alias("water_vapor_partial_pressure_in_air", "water_vapor_pressure");
    alias(
        PlainNames.PRECIPITATION,
        "precipitation_amount rainfall_amount thickness_of_rainfall_amount");
    alias("lwe_precipitation_rate", "precipitation_flux rainfall_flux rainfall_rate");
    alias("lwe_thickness_of_surface_snow_amount", "surface_snow_amount");
    alias("precipitable_water", "atmosphere_mass_content_of_water_vapor");
    alias(
        PlainNames.RADIATION,
        "surface_downwelling_shortwave_flux downwelling_shortwave_flux_in_air"
            + " total_downwelling_shortwave_flux_in_air");
    alias("surface_upwelling_shortwave_flux_in_air", "surface_upwelling_shortwave_flux");
    alias("surface_downwelling_longwave_flux_in_air", "surface_downwelling_longwave_flux");
    alias("surface_upwelling_longwave_flux_in_air", "surface_upwelling_longwave_flux");
    alias("sea_surface_wave_significant_height", "significant_height_of_wave");
    alias("sea_surface_wave_peak_period", "dominant_wave_period");
    alias("sea_surface_wave_mean_period", "average_wave_period");
  }

  private StandardNames() {}

  private static void alias(String id, String names) {
    for (String name : names.split(" ", -1)) {
      IDS.put(name, id);
    }
  }

  /** Null for a name that the dictionary lacks, also for one with a modifier. */
  static @Nullable String id(String standardName) {
    return IDS.get(standardName);
  }

  /** Whether a variable is that of a standard name, or a special case of it. */
  static boolean includes(String standardName, String variable) {
    String id = IDS.get(standardName);
    return id != null
        && !standardName.equals(WIND_TO)
        && (variable.equals(id)
            || variable.startsWith(id + "_")
            || NARROWER.getOrDefault(standardName, List.of()).contains(variable)
            || (id.equals(PlainNames.PRECIPITATION) && variable.startsWith("precipitation_")));
  }
}
