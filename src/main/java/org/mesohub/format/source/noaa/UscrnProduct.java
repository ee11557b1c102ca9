package org.mesohub.format.source.noaa;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.Table;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;

/** The products of the U.S. Climate Reference Network, each with its columns in file order. */
public final class UscrnProduct {
  private static final String CLOCKS =
      """
      WBANNO
      UTC_DATE
      UTC_TIME
      LST_DATE
      LST_TIME
      CRX_VN
      LONGITUDE
      LATITUDE
      """;

  /** subhourly01. A line has a name, then the stored column and the name of its flag, if any. */
  private static final UscrnProduct SUBHOURLY =
      new UscrnProduct(
          CLOCKS
              + """
              AIR_TEMPERATURE air_temperature[Cel]/300s
              PRECIPITATION lwe_thickness_of_precipitation_amount[mm]/300s
              SOLAR_RADIATION surface_downwelling_shortwave_flux_in_air[W/m2]/300s SR_FLAG
              SR_FLAG
              SURFACE_TEMPERATURE surface_temperature[Cel]/300s ST_FLAG
              ST_TYPE
              ST_FLAG
              RELATIVE_HUMIDITY relative_humidity[%]/300s RH_FLAG
              RH_FLAG
              SOIL_MOISTURE_5 volume_fraction_of_water_in_soil[1]@-0.05/300s
              SOIL_TEMPERATURE_5 soil_temperature[Cel]@-0.05/300s
              WETNESS wetness_sensor_resistance[Ohm]/300s WET_FLAG
              WET_FLAG
              WIND_1_5 wind_speed[m/s]@1.5/300s WIND_FLAG
              WIND_FLAG
              """);

  /** hourly02. T_CALC is the mean of the hour's last five minutes. */
  private static final UscrnProduct HOURLY =
      new UscrnProduct(
          CLOCKS
              + """
              T_CALC air_temperature[Cel]/300s
              T_HR_AVG air_temperature[Cel]/3600s
              T_MAX air_temperature_maximum[Cel]/3600s
              T_MIN air_temperature_minimum[Cel]/3600s
              P_CALC lwe_thickness_of_precipitation_amount[mm]/3600s
              SOLARAD surface_downwelling_shortwave_flux_in_air[W/m2]/3600s SOLARAD_FLAG
              SOLARAD_FLAG
              SOLARAD_MAX solar_radiation_maximum[W/m2]/3600s SOLARAD_MAX_FLAG
              SOLARAD_MAX_FLAG
              SOLARAD_MIN solar_radiation_minimum[W/m2]/3600s SOLARAD_MIN_FLAG
              SOLARAD_MIN_FLAG
              SUR_TEMP_TYPE
              SUR_TEMP surface_temperature[Cel]/3600s SUR_TEMP_FLAG
              SUR_TEMP_FLAG
              SUR_TEMP_MAX surface_temperature_maximum[Cel]/3600s SUR_TEMP_MAX_FLAG
              SUR_TEMP_MAX_FLAG
              SUR_TEMP_MIN surface_temperature_minimum[Cel]/3600s SUR_TEMP_MIN_FLAG
              SUR_TEMP_MIN_FLAG
              RH_HR_AVG relative_humidity[%]/3600s RH_HR_AVG_FLAG
              RH_HR_AVG_FLAG
              """
              + soil("", NoaaColumns.HOUR));

  /** daily01, whose days are those of local standard time. */
  public static final UscrnProduct DAILY =
      new UscrnProduct(
          """
          WBANNO
          LST_DATE
          CRX_VN
          LONGITUDE
          LATITUDE
          T_DAILY_MAX air_temperature_maximum[Cel]/86400s
          T_DAILY_MIN air_temperature_minimum[Cel]/86400s
          T_DAILY_MEAN air_temperature_midrange[Cel]/86400s
          T_DAILY_AVG air_temperature[Cel]/86400s
          P_DAILY_CALC lwe_thickness_of_precipitation_amount[mm]/86400s
          SOLARAD_DAILY solar_energy[MJ/m2]/86400s
          SUR_TEMP_DAILY_TYPE
          SUR_TEMP_DAILY_MAX surface_temperature_maximum[Cel]/86400s
          SUR_TEMP_DAILY_MIN surface_temperature_minimum[Cel]/86400s
          SUR_TEMP_DAILY_AVG surface_temperature[Cel]/86400s
          RH_DAILY_MAX relative_humidity_maximum[%]/86400s
          RH_DAILY_MIN relative_humidity_minimum[%]/86400s
          RH_DAILY_AVG relative_humidity[%]/86400s
          """
              + soil("_DAILY", NoaaColumns.DAY));

  public static final List<UscrnProduct> ALL = List.of(SUBHOURLY, HOURLY, DAILY);

  /** R for a raw surface temperature, and C for a corrected one. */
  private static final Column SURFACE_TYPE = Column.text("surface_temperature_type");

  private final List<String> names = new ArrayList<>();
  private final Map<String, Column> columns = new HashMap<>();
  private final Map<String, String> flags = new HashMap<>();

  private UscrnProduct(String lines) {
    for (String text : lines.lines().toList()) {
      String[] line = text.split(" ", -1);
      names.add(line[0]);
      if (line.length > 1) {
        columns.put(line[0], NoaaColumns.column(line[1]));
      }
      if (line.length > 2) {
        flags.put(line[0], line[2]);
      }
    }
  }

  private static String soil(String suffix, int seconds) {
    var moisture = new StringBuilder();
    var temperature = new StringBuilder();
    for (String depth : List.of("5 0.05", "10 0.1", "20 0.2", "50 0.5", "100 1")) {
      String[] cmAndMetres = depth.split(" ", -1);
      String name = cmAndMetres[0] + suffix;
      String place = "@-" + cmAndMetres[1] + "/" + seconds + "s\n";
      moisture.append("SOIL_MOISTURE_" + name + " volume_fraction_of_water_in_soil[1]" + place);
      temperature.append("SOIL_TEMP_" + name + " soil_temperature[Cel]" + place);
    }
    return moisture.append(temperature).toString();
  }

  public List<String> names() {
    return List.copyOf(names);
  }

  /** The only product whose values a table's names have; null if there is none, or several. */
  public static @Nullable UscrnProduct named(Table table) {
    List<UscrnProduct> most = new ArrayList<>();
    long mostCount = 1;
    for (UscrnProduct product : ALL) {
      long count = product.columns.keySet().stream().filter(table::hasAll).count();
      if (count > mostCount) {
        most.clear();
        mostCount = count;
      }
      if (count == mostCount) {
        most.add(product);
      }
    }
    return most.size() == 1 ? most.get(0) : null;
  }

  /** Null for a column that is not read. */
  public @Nullable Decoder decoder(Table table, int index) {
    String name = table.name(index).toUpperCase(Locale.ROOT);
    if (name.endsWith("_TYPE") && names.contains(name)) {
      return Decoder.of(
          SURFACE_TYPE,
          (row, out) ->
              out.text(
                  SURFACE_TYPE, row.cell(index).equals("U") ? "" : row.cell(index), Flags.NONE));
    }
    Column column = columns.get(name);
    if (column == null) {
      return null;
    }
    table.context().numbers().observe(table.values(index));
    int flag = Stream.ofNullable(flags.get(name)).mapToInt(table::indexOf).findAny().orElse(-1);
    return Decoder.of(
        column,
        (row, out) -> {
          String cell = row.cell(index);
          Decimal value = out.parse(index, cell);
          if (value == null ? ReportWriter.isMissing(cell) : isCode(value.toDouble())) {
            out.missing(column);
          } else if (value != null) {
            String code = row.cell(flag);
            out.number(column, value, Flags.of(code, !code.equals("0")));
          }
        });
  }

  /** A missing value is the least whole number that fits its field. */
  private static boolean isCode(double value) {
    return value == -99 || value == -999 || value == -9_999 || value == -99_999;
  }
}
