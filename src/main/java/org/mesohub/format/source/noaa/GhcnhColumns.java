package org.mesohub.format.source.noaa;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Trace;

/**
 * The elements of the hourly Global Historical Climatology Network, releases 1.0 and 1.1. Each has
 * a value column and five attribute columns.
 */
public final class GhcnhColumns {
  private static final String AMOUNT = "lwe_thickness_of_precipitation_amount";

  private static final Map<String, Column> COLUMNS =
      NoaaColumns.table(
          """
          temperature air_temperature[Cel]
          dew_point_temperature dew_point_temperature[Cel]
          station_level_pressure surface_air_pressure[hPa]
          sea_level_pressure air_pressure_at_mean_sea_level[hPa]
          wind_direction wind_from_direction[deg]
          wind_speed wind_speed[m/s]
          wind_gust wind_speed_of_gust[m/s]
          precipitation lwe_thickness_of_precipitation_amount[mm]/3600s
          relative_humidity relative_humidity[%]
          wet_bulb_temperature wet_bulb_temperature[Cel]
          snow_depth surface_snow_thickness[mm]
          visibility visibility_in_air[km]
          altimeter altimeter_setting[hPa]
          pressure_3hr_change air_pressure_change[hPa]/10800s
          ceiling_height cloud_ceiling[m]
          """);

  /** The elements to which GHCNh applies its own checks. */
  private static final Set<String> CHECKED =
      Set.of(
          "temperature",
          "dew_point_temperature",
          "station_level_pressure",
          "sea_level_pressure",
          "wind_direction",
          "wind_speed");

  private static final Pattern PERIOD = Pattern.compile("precipitation_([0-9]{1,2})_(hour|minute)");
  private static final Pattern LAYER =
      Pattern.compile("sky_cover_(layer_|summation_)?(baseht_)?([1-4])");
  private static final Pattern COVER = Pattern.compile("(CLR|FEW|SCT|BKN|OVC|VV)\\b.*");
  private static final Pattern ATTRIBUTE =
      Pattern.compile(
          "(?i).+_(Measurement_Code|Quality_Code|Report_Type|Source_Code|Source_Station_ID)");

  /** Where the attributes of an element are; -1 for one that the table lacks. */
  private record Attributes(int measurement, int quality, int source, boolean hasCapitalChecks) {
    String condition(TableRow row) {
      return GhcnhQuality.code(row.cell(measurement));
    }

    String code(TableRow row) {
      return GhcnhQuality.code(row.cell(quality));
    }

    String flag(TableRow row) {
      return GhcnhQuality.flag(code(row), row.cell(source), hasCapitalChecks);
    }
  }

  private GhcnhColumns() {}

  public static boolean isAttribute(String name) {
    return ATTRIBUTE.matcher(name).matches();
  }

  /** Whether a column is an element that has its measurement or quality code beside it. */
  public static boolean isElement(Table table, int index) {
    String name = table.name(index).toLowerCase(Locale.ROOT);
    return (COLUMNS.containsKey(name) || PERIOD.matcher(name).matches())
        && (table.indexOf(name + "_Measurement_Code") >= 0
            || table.indexOf(name + "_Quality_Code") >= 0);
  }

  public static boolean hasElementName(Table table, int index) {
    return COLUMNS.containsKey(table.name(index).toLowerCase(Locale.ROOT));
  }

  /** Null for a column that is not read. */
  public static @Nullable Decoder decoder(Table table, int index) {
    String name = table.name(index).toLowerCase(Locale.ROOT);
    Matcher layer = LAYER.matcher(name);
    if (layer.matches()) {
      return layer(table, index, layer, attributes(table, name));
    }
    Column column = column(name);
    if (column == null) {
      return null;
    }
    table.context().numbers().observe(table.values(index));
    Attributes attributes = attributes(table, name);
    return Decoder.of(
        column,
        (row, out) -> {
          String cell = row.cell(index);
          if (cell.equals("VRB") && column.variable().equals("wind_from_direction")) {
            out.missing(column);
            return;
          }
          Decimal value = out.parse(index, cell);
          if (value != null && isInMetres(column, value, attributes, row)) {
            out.count("visibilities of source 393 above 100 were taken for metres, not kilometres");
            value = new Decimal(value.unscaled(), value.scale() + 3);
          }
          write(
              column, value == null || isCode(column, value) ? null : value, attributes, row, out);
        });
  }

  private static @Nullable Column column(String name) {
    Matcher period = PERIOD.matcher(name);
    if (!period.matches()) {
      return COLUMNS.get(name);
    }
    int seconds = period.group(2).equals("hour") ? NoaaColumns.HOUR : 60;
    return Column.decimal(AMOUNT, Integer.parseInt(period.group(1)) * seconds, "mm");
  }

  private static Attributes attributes(Table table, String name) {
    boolean isFirstRelease =
        table.indexOf("Station_ID") >= 0
            || table.indexOf("sky_cover_1") >= 0
            || table.indexOf("remarks") >= 0;
    return new Attributes(
        table.indexOf(name + "_Measurement_Code"),
        table.indexOf(name + "_Quality_Code"),
        table.indexOf(name + "_Source_Code"),
        isFirstRelease && CHECKED.contains(name));
  }

  /** Whether a visibility of source 393 is in metres. The rule is inferred from one real row. */
  private static boolean isInMetres(
      Column column, Decimal value, Attributes attributes, TableRow row) {
    return column.variable().equals("visibility_in_air")
        && value.toDouble() > 100
        && row.cell(attributes.source).equals("393");
  }

  private static boolean isCode(Column column, Decimal number) {
    double value = number.toDouble();
    return value == -9999
        || switch (column.variable()) {
          case "wind_from_direction" -> value == 999;
          case "cloud_ceiling" -> value == NoaaColumns.UNLIMITED_CEILING || value == 99_999;
          case "cloud_base_altitude" -> value == 99_999;
          default -> false;
        };
  }

  private static void write(
      Column column,
      @Nullable Decimal value,
      Attributes attributes,
      TableRow row,
      ReportWriter out) {
    switch (column.variable()) {
      case AMOUNT -> depth(column, value, "2T", "14IJ", attributes, row, out);
      case "surface_snow_thickness" -> depth(column, value, "3T", "1", attributes, row, out);
      case "air_pressure_change" -> {
        if (value != null) {
          NoaaColumns.pressureChange(
              column, value, attributes.condition(row), attributes.flag(row), out);
        }
      }
      default -> {
        if (value != null) {
          out.number(column, value, attributes.flag(row));
        }
      }
    }
  }

  /**
   * @param traces the measurement codes of a trace
   * @param failures those of an inaccurate, accumulated or incomplete depth
   */
  private static void depth(
      Column column,
      @Nullable Decimal value,
      String traces,
      String failures,
      Attributes attributes,
      TableRow row,
      ReportWriter out) {
    String condition = attributes.condition(row);
    boolean isCode = condition.length() == 1;
    if (isCode && traces.contains(condition) && (value == null || value.unscaled() == 0)) {
      out.number(column, Trace.CODE, attributes.flag(row));
    } else if (value != null) {
      out.number(
          column,
          value,
          isCode && failures.contains(condition)
              ? Flags.ofCondition(attributes.code(row), condition)
              : attributes.flag(row));
    }
  }

  private static Decoder layer(Table table, int index, Matcher name, Attributes attributes) {
    int layer = Integer.parseInt(name.group(3)) - 1;
    boolean isHeight = name.group(2) != null;
    Column column = isHeight ? NoaaColumns.base(layer, "m") : NoaaColumns.cover(layer);
    // A report may have its layers twice; the summation is then the copy.
    List<Integer> discrete =
        "summation_".equals(name.group(1))
            ? List.of(table.indexOf("sky_cover_layer_1"), table.indexOf("sky_cover_layer_baseht_1"))
            : List.of();
    return Decoder.of(
        column,
        (row, out) -> {
          String cell = row.cell(index);
          if (cell.isEmpty() || discrete.stream().anyMatch(i -> !row.cell(i).isEmpty())) {
            return;
          }
          Decimal height = isHeight ? out.parse(index, cell) : null;
          Matcher cover = COVER.matcher(cell);
          if (height != null && !isCode(column, height) && out.claimSky()) {
            out.number(column, height, attributes.flag(row));
          } else if (!isHeight && cover.matches() && out.claimSky()) {
            out.text(column, cover.group(1), attributes.flag(row));
          }
        });
  }
}
