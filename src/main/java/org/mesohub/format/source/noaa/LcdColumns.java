package org.mesohub.format.source.noaa;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Trace;

/**
 * The hourly and daily columns of Local Climatological Data. A cell is a number, T for a trace, or
 * VRB, and may end in s (suspect), V (variable) or * (the extreme of the month).
 */
public final class LcdColumns {
  private static final Column WEATHER = Column.text("present_weather_text");
  private static final Column TENDENCY =
      Column.decimal("air_pressure_change_character", 10_800, "");
  private static final String SKY = "hourlyskyconditions";
  private static final String WEATHER_TYPE = "hourlypresentweathertype";
  private static final String TENDENCY_NAME = "hourlypressuretendency";

  /** In the units of version 2. A day's mean temperature is the mean of its two extremes. */
  private static final Map<String, Column> COLUMNS =
      NoaaColumns.table(
          """
          HourlyAltimeterSetting altimeter_setting[hPa]
          HourlyDewPointTemperature dew_point_temperature[Cel]
          HourlyDryBulbTemperature air_temperature[Cel]
          HourlyPrecipitation lwe_thickness_of_precipitation_amount[mm]/3600s
          HourlyPressureChange air_pressure_change[hPa]/10800s
          HourlyRelativeHumidity relative_humidity[%]
          HourlySeaLevelPressure air_pressure_at_mean_sea_level[hPa]
          HourlyStationPressure surface_air_pressure[hPa]
          HourlyVisibility visibility_in_air[km]
          HourlyWetBulbTemperature wet_bulb_temperature[Cel]
          HourlyWindDirection wind_from_direction[deg]
          HourlyWindGustSpeed wind_speed_of_gust[m/s]
          HourlyWindSpeed wind_speed[m/s]
          DailyAverageDewPointTemperature dew_point_temperature[Cel]/86400s
          DailyAverageDryBulbTemperature air_temperature_midrange[Cel]/86400s
          DailyAverageRelativeHumidity relative_humidity[%]/86400s
          DailyAverageSeaLevelPressure air_pressure_at_mean_sea_level[hPa]/86400s
          DailyAverageStationPressure surface_air_pressure[hPa]/86400s
          DailyAverageWetBulbTemperature wet_bulb_temperature[Cel]/86400s
          DailyAverageWindSpeed wind_speed[m/s]/86400s
          DailyMaximumDryBulbTemperature air_temperature_maximum[Cel]/86400s
          DailyMinimumDryBulbTemperature air_temperature_minimum[Cel]/86400s
          DailyPeakWindDirection peak_wind_from_direction[deg]/86400s
          DailyPeakWindSpeed peak_wind_speed[m/s]/86400s
          DailyPrecipitation lwe_thickness_of_precipitation_amount[mm]/86400s
          DailySnowDepth surface_snow_thickness[mm]/86400s
          DailySnowfall thickness_of_snowfall_amount[mm]/86400s
          """);

  /** The headings until 2018. Their columns in °C repeat those in °F. */
  private static final Map<String, String> FORMER_NAMES =
      Map.ofEntries(
          Map.entry("hourlydrybulbtempf", "hourlydrybulbtemperature"),
          Map.entry("hourlywetbulbtempf", "hourlywetbulbtemperature"),
          Map.entry("hourlydewpointtempf", "hourlydewpointtemperature"),
          Map.entry("hourlyprecip", "hourlyprecipitation"),
          Map.entry("hourlyprsentweathertype", WEATHER_TYPE),
          Map.entry("dailymaximumdrybulbtemp", "dailymaximumdrybulbtemperature"),
          Map.entry("dailyminimumdrybulbtemp", "dailyminimumdrybulbtemperature"),
          Map.entry("dailyaveragedrybulbtemp", "dailyaveragedrybulbtemperature"),
          Map.entry("dailyaveragedewpointtemp", "dailyaveragedewpointtemperature"),
          Map.entry("dailyaveragewetbulbtemp", "dailyaveragewetbulbtemperature"),
          Map.entry("dailyprecip", "dailyprecipitation"),
          Map.entry("peakwinddirection", "dailypeakwinddirection"));

  private static final Map<String, String> ENGLISH_UNITS =
      Map.of(
          "Cel", "[degF]",
          "hPa", "[in_i'Hg]",
          "mm", "[in_i]",
          "km", "[mi_i]",
          "m/s", "[mi_i]/h",
          "m", "[ft_i]");

  /** A layer, {@code BKN:07 18}, of which either part may be absent. */
  private static final Pattern LAYER =
      Pattern.compile(
          "\\G *(?=\\S)(?:([A-Z]{0,3}):[0-9]{2}(s?))? *(?:([0-9]{1,4}(?:[.,][0-9]{1,3})?)(s?)(?![^ ]))?");

  private static final Pattern WEATHER_CODE = Pattern.compile(":[0-9]+|s|\\*");

  private LcdColumns() {}

  /** A heading as it is spelled today, in lower case. */
  private static String current(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    return FORMER_NAMES.getOrDefault(lower, lower);
  }

  public static boolean isKnown(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    // Other tables have a dailyPrecip too, so only the former names in °F identify the format.
    return COLUMNS.containsKey(lower)
        || List.of(SKY, WEATHER_TYPE, TENDENCY_NAME).contains(lower)
        || (lower.endsWith("bulbtempf") && FORMER_NAMES.containsKey(lower));
  }

  /** Null for a column that is not read. Without a version, the units are unknown. */
  public static @Nullable Decoder decoder(Table table, int index, LcdVersion version) {
    String name = current(table.name(index));
    if (name.equals(SKY)) {
      return sky(index, version);
    }
    if (name.equals(WEATHER_TYPE)) {
      return Decoder.of(
          WEATHER, (row, out) -> out.text(WEATHER, weather(row.cell(index)), Flags.NONE));
    }
    Column metric = name.equals(TENDENCY_NAME) ? TENDENCY : COLUMNS.get(name);
    if (metric == null) {
      return null;
    }
    table.context().numbers().observe(table.values(index));
    Column column = inUnitOf(version, metric);
    int tendency = table.indexOf(TENDENCY_NAME);
    return Decoder.of(
        column,
        (row, out) -> {
          String cell = row.cell(index);
          String text = bare(cell);
          String flag = cell.indexOf('s', text.length()) < 0 ? Flags.NONE : Flags.failed("s");
          Decimal value = number(column, index, text, out);
          if (value != null && column.variable().equals("air_pressure_change")) {
            NoaaColumns.pressureChange(column, value, bare(row.cell(tendency)), flag, out);
          } else if (value != null) {
            out.number(column, value, flag);
          }
        });
  }

  private static Column inUnitOf(LcdVersion version, Column metric) {
    String english = ENGLISH_UNITS.get(metric.unit());
    if (english == null || version == LcdVersion.METRIC) {
      return metric;
    }
    return metric.withUnit(
        version == LcdVersion.ENGLISH ? english : HeadingVocabulary.UNKNOWN_UNIT);
  }

  private static String bare(String cell) {
    int end = cell.length();
    while (end > 0 && "sV*".indexOf(cell.charAt(end - 1)) >= 0) {
      end--;
    }
    return cell.substring(0, end);
  }

  private static @Nullable Decimal number(Column column, int index, String text, ReportWriter out) {
    String variable = column.variable();
    if (text.equals("T") && (variable.contains("precipitation") || variable.contains("snow"))) {
      return Trace.CODE;
    }
    if (variable.endsWith("from_direction") && (text.equals("VRB") || text.equals("999"))) {
      out.missing(column);
      return null;
    }
    return column.equals(TENDENCY) && text.equals("9") ? null : out.parse(index, text);
  }

  /** The first of the cell's three lists that has entries, without their code numbers. */
  private static String weather(String cell) {
    for (String list : cell.split("\\|", -1)) {
      String words = WEATHER_CODE.matcher(list).replaceAll("").strip();
      if (!words.isEmpty() && !ReportWriter.isMissing(words)) {
        return words;
      }
    }
    return "";
  }

  private record Layer(String cover, String coverFlag, @Nullable Decimal base, String baseFlag) {}

  private static Decoder sky(int index, LcdVersion version) {
    List<Column> columns = new ArrayList<>();
    for (int layer = 0; layer < NoaaColumns.LAYERS_MAX; layer++) {
      columns.add(inUnitOf(version, NoaaColumns.base(layer, "m")));
      columns.add(NoaaColumns.cover(layer));
    }
    return new Decoder(
        columns,
        false,
        (row, out) -> {
          String cell = row.cell(index).replace('\u00A0', ' ').strip();
          if (cell.isEmpty()) {
            return;
          }
          List<Layer> layers = layers(cell);
          if (layers.isEmpty() && !ReportWriter.isMissing(cell)) {
            out.reject(index, cell, "is not a list of cloud layers such as BKN:07 18");
          } else if (!layers.isEmpty() && out.claimSky()) {
            for (int i = 0; i < layers.size(); i++) {
              Layer layer = layers.get(i);
              out.text(columns.get(2 * i + 1), layer.cover, layer.coverFlag);
              if (layer.base != null) {
                out.number(columns.get(2 * i), layer.base, layer.baseFlag);
              }
            }
          }
        });
  }

  /** Empty if the cell is unreadable. Heights are written in hundreds of feet or metres. */
  private static List<Layer> layers(String cell) {
    List<Layer> layers = new ArrayList<>();
    Matcher layer = LAYER.matcher(cell);
    int end = 0;
    while (layers.size() < NoaaColumns.LAYERS_MAX && layer.find() && layer.end() > end) {
      end = layer.end();
      layers.add(
          new Layer(
              layer.group(1) == null ? "" : layer.group(1),
              suspect(layer.group(2)),
              layer.group(3) == null ? null : hundreds(layer.group(3)),
              suspect(layer.group(4))));
    }
    return end == cell.length() ? layers : List.of();
  }

  private static String suspect(@Nullable String suffix) {
    return "s".equals(suffix) ? Flags.failed("s") : Flags.NONE;
  }

  private static Decimal hundreds(String text) {
    BigDecimal value = new BigDecimal(text.replace(',', '.')).movePointRight(2);
    return new Decimal(value.unscaledValue().longValueExact(), value.scale());
  }
}
