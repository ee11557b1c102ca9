package org.mesohub.format.source.noaa;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Units;

/**
 * The standard meteorological columns of the National Data Buoy Center. A missing value is MM in
 * real-time files, and in historical files a number of nines that differs between columns.
 */
public final class NdbcColumns {
  private static final String VISIBILITY = "VIS";
  private static final int METRES_PER_NAUTICAL_MILE = 1_852;
  private static final long MILES_UNSCALED_MAX = Integer.MAX_VALUE;

  /**
   * @param unit as NDBC's row of units has it
   * @param code the least of the missing codes 99, 999 and 9999 that the column has
   */
  private record Measure(Column column, String unit, int code) {
    boolean isCode(double value) {
      return value >= code && (value == 99 || value == 999 || value == 9_999);
    }
  }

  private static final Map<String, Measure> MEASURES =
      """
      WDIR wind_from_direction[deg] degT 999
      WD wind_from_direction[deg] degT 999
      WSPD wind_speed[m/s] m/s 99
      GST wind_speed_of_gust[m/s] m/s 99
      WVHT sea_surface_wave_significant_height[m] m 99
      DPD sea_surface_wave_peak_period[s] sec 99
      APD sea_surface_wave_mean_period[s] sec 99
      MWD sea_surface_wave_from_direction[deg] degT 999
      PRES air_pressure_at_mean_sea_level[hPa] hPa 9999
      BAR air_pressure_at_mean_sea_level[hPa] hPa 9999
      BARO air_pressure_at_mean_sea_level[hPa] hPa 9999
      ATMP air_temperature[Cel] degC 99
      WTMP water_temperature[Cel] degC 99
      DEWP dew_point_temperature[Cel] degC 99
      VIS visibility_in_air[m] nmi 99
      PTDY air_pressure_change[hPa]/10800s hPa 99
      TIDE water_surface_height_above_reference_datum[[ft_i]] ft 99
      """
          .lines()
          .map(line -> line.split(" ", -1))
          .collect(
              Collectors.toMap(
                  line -> line[0],
                  line ->
                      new Measure(
                          NoaaColumns.column(line[1]), line[2], Integer.parseInt(line[3]))));

  private NdbcColumns() {}

  public static boolean isKnown(String name) {
    return MEASURES.containsKey(name.toUpperCase(Locale.ROOT));
  }

  /** Null for a column that is not read. */
  public static @Nullable Decoder decoder(Table table, int index) {
    String name = table.name(index).toUpperCase(Locale.ROOT);
    Measure measure = MEASURES.get(name);
    if (measure == null) {
      return null;
    }
    table.context().numbers().observe(table.values(index));
    String unit = table.unit(index);
    // Yearly files say mi where monthly files and the format's description say nmi.
    boolean saysMiles = name.equals(VISIBILITY) && unit.equalsIgnoreCase("mi");
    boolean hasUsualUnit = unit.isEmpty() || unit.equalsIgnoreCase(measure.unit) || saysMiles;
    boolean isNautical = name.equals(VISIBILITY) && hasUsualUnit;
    Column column = hasUsualUnit ? measure.column : inStatedUnit(table, index, measure.column);
    return Decoder.of(
        column,
        (row, out) -> {
          String cell = row.cell(index);
          Decimal value = out.parse(index, cell);
          if (value == null ? ReportWriter.isMissing(cell) : measure.isCode(value.toDouble())) {
            out.missing(column);
          } else if (value != null && !isNautical) {
            out.number(column, value, Flags.NONE);
          } else if (value != null) {
            visibility(index, value, column, saysMiles, out);
          }
        });
  }

  private static void visibility(
      int index, Decimal miles, Column column, boolean saysMiles, ReportWriter out) {
    if (miles.unscaled() < 0 || miles.unscaled() > MILES_UNSCALED_MAX) {
      out.reject(index, miles.toString(), "is not a visibility");
      return;
    }
    if (saysMiles) {
      out.count("visibilities in 'mi' were read as nautical miles, as NDBC describes its VIS");
    }
    out.number(
        column,
        new Decimal(miles.unscaled() * METRES_PER_NAUTICAL_MILE, miles.scale()),
        Flags.NONE);
  }

  private static Column inStatedUnit(Table table, int index, Column usual) {
    return UnitNames.code(table.unit(index), usual.unit())
        .filter(unit -> Units.convertible(unit, usual.unit()))
        .map(usual::withUnit)
        .orElseThrow(() ->
            new FormatException(
                "the NDBC column %s has the unknown unit '%s'; nothing was stored: correct the row of units"
                    .formatted(table.name(index), table.unit(index))));
  }
}
