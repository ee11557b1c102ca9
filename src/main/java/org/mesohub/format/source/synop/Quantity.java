package org.mesohub.format.source.synop;

import java.util.Set;
import org.mesohub.observation.Column;

/** What surface reports observe: the one definition of the columns of SYNOP and BUFR. */
public enum Quantity {
  LATITUDE("latitude", "deg"),
  LONGITUDE("longitude", "deg"),
  ELEVATION("surface_altitude", "m"),
  TEMPERATURE("air_temperature", "Cel"),
  MAXIMUM("air_temperature_maximum", "Cel"),
  MINIMUM("air_temperature_minimum", "Cel"),
  DEW_POINT("dew_point_temperature", "Cel"),
  WET_BULB("wet_bulb_temperature", "Cel"),
  HUMIDITY("relative_humidity", "%"),
  SOIL_TEMPERATURE("soil_temperature", "Cel"),
  WATER_TEMPERATURE("water_temperature", "Cel"),
  PRESSURE("surface_air_pressure", "mbar"),
  SEA_LEVEL_PRESSURE("air_pressure_at_mean_sea_level", "mbar"),
  ALTIMETER("altimeter_setting", "mbar"),
  PRESSURE_CHANGE("air_pressure_change", "mbar"),
  PRESSURE_CHARACTER("air_pressure_change_character", ""),
  HEIGHT_1000("geopotential_height_1000hPa", "m"),
  HEIGHT_925("geopotential_height_925hPa", "m"),
  HEIGHT_850("geopotential_height_850hPa", "m"),
  HEIGHT_700("geopotential_height_700hPa", "m"),
  HEIGHT_500("geopotential_height_500hPa", "m"),
  DIRECTION("wind_from_direction", "deg"),
  SPEED("wind_speed", "m/s"),
  GUST("wind_speed_of_gust", "m/s"),
  GUST_DIRECTION("wind_gust_from_direction", "deg"),
  VISIBILITY("visibility_in_air", "m"),
  CLOUD_COVER("cloud_area_fraction", "%"),
  CLOUD_BASE("cloud_base_altitude", "m"),

  /** BUFR's code table 0 20 003: ww of an observer, or 100 + wawa of an automatic station. */
  WEATHER("present_weather_wmo", ""),
  PRECIPITATION("lwe_thickness_of_precipitation_amount", "mm"),
  SNOW_DEPTH("surface_snow_thickness", "m"),
  SUNSHINE("duration_of_sunshine", "s"),
  GLOBAL_RADIATION("integral_wrt_time_of_surface_downwelling_shortwave_flux_in_air", "J/m2"),
  DIFFUSE_RADIATION(
      "integral_wrt_time_of_surface_diffuse_downwelling_shortwave_flux_in_air", "J/m2"),
  WAVE_HEIGHT("sea_surface_wave_significant_height", "m"),
  WAVE_PERIOD("sea_surface_wave_mean_period", "s");

  /** Cloud layers that are stored, as sensors of {@link #CLOUD_BASE}. */
  public static final int LAYERS_MAX = 4;

  public static final Set<Quantity> POSITION = Set.of(LATITUDE, LONGITUDE, ELEVATION);

  private final Column plain;

  Quantity(String variable, String unit) {
    this.plain = Column.decimal(variable, 0, unit);
  }

  /** The column of the first sensor at the usual height, without an interval. */
  public Column column() {
    return plain;
  }

  public Column column(int intervalSeconds) {
    return column("", 0, intervalSeconds);
  }

  public Column column(String level, int sensor, int intervalSeconds) {
    return new Column(plain.variable(), level, sensor, intervalSeconds, plain.unit(), plain.kind());
  }
}
