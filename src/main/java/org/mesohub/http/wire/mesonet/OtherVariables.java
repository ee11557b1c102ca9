package org.mesohub.http.wire.mesonet;

import java.util.Set;

/**
 * Variables of the original that the dictionary has no name for. Programs ask for them among
 * others, and take it that no station has them.
 */
final class OtherVariables {
  private static final Set<String> NAMES =
      Set.of(
          """
          air_temp_10m air_temp_2m air_temp_high_24_hour air_temp_high_6_hour air_temp_low_24_hour
          air_temp_low_6_hour air_temp_wet_bulb black_carbon_concentration cloud_high_symbol
          cloud_layer_1 cloud_layer_1_code cloud_layer_2 cloud_layer_2_code cloud_layer_3
          cloud_layer_3_code cloud_low_symbol cloud_mid_symbol co_concentration columbia_river_datum
          created_time_stamp derived_aerosol_boundary_layer_depth electric_conductivity
          estimated_snowfall_rate evapotranspiration filter_percentage fosberg_fire_weather_index
          friction_velocity gage_height geopotential_height incoming_radiation_uv last_modified
          mean_high_water mean_higher_high_water mean_low_water mean_lower_low_water mean_sea_level
          mean_tide_level metar_remark moisture_stdev net_radiation net_radiation_lw
          net_radiation_sw nh3_concentration no2_concentration no2y_concentration no_concentration
          north_american_vertical_datum nox_concentration noy_concentration outgoing_radiation_uv
          ozone_concentration particulate_concentration past_weather_code permittivity
          pm_10_concentration pm_25_concentration precip_accum_10_minute_manual
          precip_accum_15_minute_manual precip_accum_24_hour_manual precip_accum_3_hour_manual
          precip_accum_5_minute_manual precip_accum_6_hour_manual precip_accum_manual
          precip_accum_since_00utc precip_accum_since_7_local precip_accum_since_local_midnight
          precip_interval precip_manual precip_smoothed precip_storm precipitable_water_vapor
          pressure_1500_meter pressure_change_code pressure_tendency qc raw_ob remark
          road_sensor_num sensor_error_code snow_accum snow_accum_24_hour snow_accum_manual
          snow_accum_since_7_local snow_core_water_equiv snow_interval snow_smoothed
          snow_water_equiv so2_concentration soil_temp_ir sonic_air_temp sonic_air_temp_stdev
          sonic_ob_count sonic_vertical_vel sonic_vertical_wind_stdev sonic_warn_count
          sonic_wind_direction sonic_wind_speed sonic_zonal_wind_stdev station_datum stream_flow
          sun_hours surface_level surface_temp synop t_water_temp temp_in_case unknown
          uv_370nm_concentration vertical_heat_flux vertical_moisture_flux virtual_temp
          visibility_code volt w_ratio water_current_direction water_current_speed weather_summary
          wet_bulb_temperature wind_cardinal_direction
          """
              .split("\\s+"));

  private OtherVariables() {}

  /** In any case. */
  static boolean has(String name) {
    return NAMES.contains(Choice.fold(name));
  }
}
