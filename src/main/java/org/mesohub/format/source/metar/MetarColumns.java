package org.mesohub.format.source.metar;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.observation.Column;
import org.mesohub.observation.CorrectionNumber;
import org.mesohub.observation.ValueKind;

/** The columns that METAR reports are decoded into. */
final class MetarColumns {
  private static final int LAYERS_MAX = 4;
  private static final String KNOTS = "[kn_i]";
  private static final String INCHES = "[in_i]";

  static final Column RAW = text("raw_report", 0);
  static final Column WEATHER = text("present_weather_text", 0);
  static final Column TEMPERATURE = decimal("air_temperature", "Cel");
  static final Column DEW_POINT = decimal("dew_point_temperature", "Cel");
  static final Column DIRECTION = decimal("wind_from_direction", "deg");
  static final Column MILES = decimal("visibility_in_air", "[mi_i]");
  static final Column METRES = decimal("visibility_in_air", "m");
  static final Column ALTIMETER_INCHES = decimal("altimeter_setting", "[in_i'Hg]");
  static final Column ALTIMETER_MILLIBARS = decimal("altimeter_setting", "mbar");
  static final Column SEA_LEVEL_PRESSURE = decimal("air_pressure_at_mean_sea_level", "mbar");
  static final Column PEAK_SPEED = decimal("peak_wind_speed", KNOTS);
  static final Column PEAK_DIRECTION = decimal("peak_wind_from_direction", "deg");
  static final Column SNOW_DEPTH = decimal("surface_snow_thickness", INCHES);

  // By the unit of the wind group.
  static final Map<String, Column> SPEED = byWindUnit("wind_speed");
  static final Map<String, Column> GUST = byWindUnit("wind_speed_of_gust");

  // By hours.
  static final Map<Integer, Column> PRECIPITATION =
      byHours("lwe_thickness_of_precipitation_amount", INCHES, 1, 3, 6, 24);
  static final Map<Integer, Column> ICE = byHours("thickness_of_ice_accretion", INCHES, 1, 3, 6);
  static final Map<Integer, Column> MAXIMUM = byHours("air_temperature_maximum", "Cel", 6, 24);
  static final Map<Integer, Column> MINIMUM = byHours("air_temperature_minimum", "Cel", 6, 24);

  // By layer.
  static final List<Column> SKY_COVER =
      IntStream.range(0, LAYERS_MAX).mapToObj(layer -> text("sky_cover_text", layer)).toList();
  static final List<Column> CLOUD_BASE =
      IntStream.range(0, LAYERS_MAX)
          .mapToObj(i -> new Column("cloud_base_altitude", "", i, 0, "[ft_i]", ValueKind.DECIMAL))
          .toList();

  static final Set<Column> ALL = all();

  private MetarColumns() {}

  private static Set<Column> all() {
    var all =
        new HashSet<>(List.of(RAW, WEATHER, TEMPERATURE, DEW_POINT, DIRECTION, MILES, METRES));
    all.addAll(List.of(ALTIMETER_INCHES, ALTIMETER_MILLIBARS, SEA_LEVEL_PRESSURE));
    all.addAll(List.of(PEAK_SPEED, PEAK_DIRECTION, SNOW_DEPTH, CorrectionNumber.COLUMN));
    all.addAll(SKY_COVER);
    all.addAll(CLOUD_BASE);
    Stream.of(SPEED, GUST, PRECIPITATION, ICE, MAXIMUM, MINIMUM)
        .forEach(columns -> all.addAll(columns.values()));
    return Set.copyOf(all);
  }

  private static Column decimal(String variable, String unit) {
    return Column.decimal(variable, 0, unit);
  }

  private static Column text(String variable, int sensor) {
    return new Column(variable, "", sensor, 0, "", ValueKind.TEXT);
  }

  private static Map<String, Column> byWindUnit(String variable) {
    return Map.of(
        "KT", decimal(variable, KNOTS),
        "MPS", decimal(variable, "m/s"),
        "KMH", decimal(variable, "km/h"));
  }

  private static Map<Integer, Column> byHours(String variable, String unit, Integer... hours) {
    return Stream.of(hours)
        .collect(
            Collectors.toUnmodifiableMap(h -> h, h -> Column.decimal(variable, h * 3_600, unit)));
  }
}
