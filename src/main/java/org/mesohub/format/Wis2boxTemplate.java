package org.mesohub.format;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.VariableDictionary;

/**
 * The columns of the AWS template of WMO's wis2box, for reading and writing. It has BUFR's units
 * and codes, and UTC. Source: aws-template.json of WMO's csv2bufr-templates.
 */
@Internal
public final class Wis2boxTemplate {
  /** The four parts of the WIGOS identifier. */
  public static final List<String> STATION =
      List.of("wsi_series", "wsi_issuer", "wsi_issue_number", "wsi_local");

  public static final List<String> TIME = List.of("year", "month", "day", "hour", "minute");

  /**
   * A column of values.
   *
   * @param column where it is stored
   */
  @Internal
  public record Entry(String heading, Column column) {
    /** What a cell is multiplied by to give the stored value: the intensity is in mm/s. */
    public BigDecimal factor() {
      return heading.equals("precipitation_intensity") ? BigDecimal.valueOf(3600) : BigDecimal.ONE;
    }

    /** BUFR's code for a trace; empty if there is none. */
    public String trace() {
      return column.variable().equals(PlainNames.PRECIPITATION)
          ? "-0.1"
          : heading.equals("snow_depth") ? "-0.01" : "";
    }
  }

  /** In the template's order, in which the time follows the first three. */
  static final List<Entry> VALUES =
      """
      wmo_block_number
      wmo_station_number
      station_type
      latitude latitude[deg]
      longitude longitude[deg]
      station_height_above_msl surface_altitude[m]
      barometer_height_above_msl barometer_height_above_msl[m]
      station_pressure surface_air_pressure[Pa]
      msl_pressure air_pressure_at_mean_sea_level[Pa]
      geopotential_height geopotential_height[m]
      thermometer_height thermometer_height[m]
      air_temperature air_temperature[K]
      dewpoint_temperature dew_point_temperature[K]
      relative_humidity relative_humidity[%]
      method_of_ground_state_measurement
      ground_state
      method_of_snow_depth_measurement
      snow_depth surface_snow_thickness[m]
      precipitation_intensity lwe_precipitation_rate[mm/h]
      anemometer_height anemometer_height[m]
      time_period_of_wind time_period_of_wind[min]
      wind_direction wind_from_direction[deg]
      wind_speed wind_speed[m/s]
      maximum_wind_gust_direction_10_minutes wind_gust_from_direction[deg]/600s
      maximum_wind_gust_speed_10_minutes wind_speed_of_gust[m/s]/600s
      maximum_wind_gust_direction_1_hour wind_gust_from_direction[deg]/3600s
      maximum_wind_gust_speed_1_hour wind_speed_of_gust[m/s]/3600s
      maximum_wind_gust_direction_3_hours wind_gust_from_direction[deg]/10800s
      maximum_wind_gust_speed_3_hours wind_speed_of_gust[m/s]/10800s
      rain_sensor_height rain_sensor_height[m]
      total_precipitation_1_hour lwe_thickness_of_precipitation_amount[mm]/3600s
      total_precipitation_3_hours lwe_thickness_of_precipitation_amount[mm]/10800s
      total_precipitation_6_hours lwe_thickness_of_precipitation_amount[mm]/21600s
      total_precipitation_12_hours lwe_thickness_of_precipitation_amount[mm]/43200s
      total_precipitation_24_hours lwe_thickness_of_precipitation_amount[mm]/86400s
      """
          .lines()
          .map(line -> line.split(" ", -1))
          .map(line ->
              new Entry(
                  line[0],
                  line.length == 1
                      ? Column.decimal(line[0], 0, "")
                      : VariableDictionary.byLabel(line[1]).orElseThrow()))
          .toList();

  public static final Map<String, Entry> BY_HEADING =
      VALUES.stream().collect(Collectors.toUnmodifiableMap(Entry::heading, entry -> entry));

  private Wis2boxTemplate() {}
}
