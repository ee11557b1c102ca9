package org.mesohub.storage.scan.filter;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.mesohub.Internal;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.VariableDictionary;

/** The words that people use for variables. Requests accept them; files do not. */
public final class CommonNames {
  private static final Map<String, List<String>> VARIABLES = new LinkedHashMap<>();

  static {
    add(
        "precipitation precip prcp rain rainfall",
        PlainNames.PRECIPITATION,
        PlainNames.SINCE_LOCAL_MIDNIGHT,
        PlainNames.SINCE_0000_UTC,
        "precipitation_gauge_total");
    add("temp", "air_temperature");
    add("tmax max_temp", "air_temperature_maximum");
    add("tmin min_temp", "air_temperature_minimum");
    add("dew_point dewpt", "dew_point_temperature");
    add("humidity rh", "relative_humidity");
    add("wet_bulb", "wet_bulb_temperature");
    add("vpd", "water_vapor_saturation_deficit_in_air");
    add("wind", "wind_speed", "wind_from_direction", "wind_speed_of_gust");
    add("wind_dir", "wind_from_direction");
    add("gusts", "wind_speed_of_gust");
    add("slp mslp", "air_pressure_at_mean_sea_level");
    add("radiation solar", PlainNames.RADIATION);
    add("snowfall", "thickness_of_snowfall_amount");
  }

  private CommonNames() {}

  private static void add(String words, String... variables) {
    for (String word : words.split(" ", -1)) {
      VARIABLES.put(word, List.of(variables));
    }
  }

  @Internal
  public static List<String> words() {
    return List.copyOf(VARIABLES.keySet());
  }

  /**
   * The dictionary ids of a word in any case, the principal one first; empty if it has none. A
   * source's name in its exact spelling, such as Oklahoma's {@code RAIN}, is not a word.
   */
  public static List<String> variables(String name) {
    List<String> variables = VARIABLES.get(name.toLowerCase(Locale.ROOT));
    return variables == null
            || VariableDictionary.named(name)
                .flatMap(named -> VariableDictionary.named(named.source(), name))
                .isPresent()
        ? List.of()
        : variables;
  }
}
