package org.mesohub.format.layout;

import java.math.BigDecimal;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.Field;
import org.mesohub.format.table.Fields;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.NumberField;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TablePlan;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.TimeField;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;

/** The AWS template of WMO's wis2box, which has BUFR's SI units and UTC. */
final class Wis2boxLayout implements TableLayout {
  private static final String[] STATION = {
    "wsi_series", "wsi_issuer", "wsi_issue_number", "wsi_local"
  };
  private static final String[] TIME = {"year", "month", "day", "hour", "minute"};

  /** In kg m-2 s-1, which is mm/s. */
  private static final String INTENSITY = "precipitation_intensity";

  private static final Map<String, Column> COLUMNS =
      """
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
          .collect(
              Collectors.toMap(
                  line -> line[0], line -> VariableDictionary.byLabel(line[1]).orElseThrow()));

  @Override
  public @Nullable Table find(TableSample sample) {
    return sample.find(table -> table.hasAll(STATION) && table.hasAll(TIME));
  }

  @Override
  public TableSection open(Table table) {
    List<Integer> keys = Stream.of(STATION, TIME).flatMap(Stream::of).map(table::indexOf).toList();
    List<Field> fields = new ArrayList<>();
    for (int i = 0; i < table.width(); i++) {
      if (!keys.contains(i)) {
        fields.add(field(table, i));
      }
    }
    var time = new TimeField(table, TimeField.Known.zone(ZoneOffset.UTC), indexes(table, TIME));
    return new TablePlan("wis2box", table, time)
        .rows(KeyField.station(table.context(), indexes(table, STATION)).joinedBy("-"), fields)
        .open();
  }

  private static int[] indexes(Table table, String[] names) {
    return Stream.of(names).mapToInt(table::indexOf).toArray();
  }

  private static Field field(Table table, int index) {
    String name = table.name(index).toLowerCase(Locale.ROOT);
    Column column = COLUMNS.get(name);
    if (column == null) {
      Column custom = ColumnGuess.unknown(table.heading(index)).column();
      return Fields.inferred(
          table, index, kind -> Fields.of(table, index, ColumnGuess.ofKind(custom, kind)));
    }
    NumberField field = NumberField.of(table, index, column);
    return name.equals(INTENSITY) ? field.scale(BigDecimal.valueOf(3600)) : field;
  }
}
