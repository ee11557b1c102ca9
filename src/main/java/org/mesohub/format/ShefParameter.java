package org.mesohub.format;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.LoggedStatistic;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;

/**
 * How SHEF names and writes the values of a column. Source: SHEF Code Manual 2.2, tables 1 to 5 and
 * 11, and section 7.4.6.
 *
 * @param code such as {@code TAIRZX}, or {@code DVN20/PPVRZ} for a duration that has no letter
 * @param depth in whole inches; 0 unless the element pairs its values with a depth
 */
record ShefParameter(Element element, String code, int depth) {
  /** Which intervals an element takes, and how it names them. */
  enum Kind {
    /** Instants, means over a duration, and extremes. */
    MEAN,
    /** As {@link #MEAN}, at a depth. */
    SOIL,
    /** Only instants, because a value of a longer interval need not be a mean. */
    STATE,
    /** Only amounts over a duration. */
    SUM
  }

  /**
   * A physical element.
   *
   * @param decimals negative for values in tens of the unit
   */
  record Element(String code, Kind kind, String unit, int decimals, String variable) {}

  /**
   * A column takes the first line that fits it. PL is in millibars, as in the Weather Service's
   * SHEFPARM and messages, although the manual's table has inches of mercury. Daily rain counters
   * are not PC, whose differences a recipient takes for rain.
   */
  static final List<Element> ELEMENTS =
      """
      TA MEAN  [degF]     2 air_temperature
      TD MEAN  [degF]     2 dew_point_temperature
      TM MEAN  [degF]     2 wet_bulb_temperature
      XR MEAN  %          1 relative_humidity
      US MEAN  [mi_i]/h   2 wind_speed
      UD MEAN  deg        0 wind_from_direction
      UG STATE [mi_i]/h   2 wind_speed_of_gust
      UH STATE deg       -1 wind_gust_from_direction
      UP MEAN  [mi_i]/h   2 peak_wind_speed
      UP SUM   [mi_i]/h   2 wind_speed_of_gust
      UR MEAN  deg       -1 peak_wind_from_direction
      UR SUM   deg       -1 wind_gust_from_direction
      PA MEAN  [in_i'Hg]  3 surface_air_pressure
      PL MEAN  mbar       2 air_pressure_at_mean_sea_level
      PP SUM   [in_i]     4 lwe_thickness_of_precipitation_amount
      PC STATE [in_i]     4 precipitation_gauge_total
      SF SUM   [in_i]     2 thickness_of_snowfall_amount
      SD STATE [in_i]     2 surface_snow_thickness
      SW STATE [in_i]     2 lwe_thickness_of_surface_snow_amount
      RW MEAN  W/m2       1 surface_downwelling_shortwave_flux_in_air
      RI SUM   Ly         3 integral_wrt_time_of_surface_downwelling_shortwave_flux_in_air
      RT SUM   h          3 duration_of_sunshine
      TV SOIL  [degF]     1 soil_temperature
      MV SOIL  %          1 volume_fraction_of_water_in_soil
      TW MEAN  [degF]     2 water_temperature
      XV MEAN  [mi_i]     3 visibility_in_air
      VB MEAN  V          2 battery_voltage
      """
          .lines()
          .map(line -> line.split(" +", -1))
          .map(line ->
              new Element(
                  line[0], Kind.valueOf(line[1]), line[2], Integer.parseInt(line[3]), line[4]))
          .toList();

  /** The longest mean that stands for an instantaneous value, as in WMO-No. 8. */
  private static final int MEAN_SECONDS_MAX = 600;

  private static final List<Integer> DURATION_MINUTES =
      List.of(1, 5, 10, 15, 30, 60, 120, 180, 240, 360, 480, 720, 1080, 1440, 10_080);
  private static final String DURATIONS = "UEGCJHBTFQAKLDW";

  private static final List<Integer> DV_SECONDS = List.of(86_400, 3600, 60, 1);
  private static final String DV_UNITS = "DHNS";

  /** A day on which the clocks change has 23 or 25 hours. */
  private static final List<Integer> EXTREME_HOURS = List.of(1, 3, 6, 12, 18, 23, 24, 25);

  private static final Map<String, String> EXTREMES =
      Map.of("_maximum", "DERYSXXX", "_minimum", "FGHPINNN");

  /** By sensor. */
  private static final String SOURCES = "Z23456789";

  /** Null if SHEF has no code for the column. */
  static @Nullable ShefParameter of(Column stored) {
    Column column = LoggedStatistic.asExtreme(stored);
    if (column.kind() == ValueKind.TEXT || column.sensor() >= SOURCES.length()) {
      return null;
    }
    for (Element element : ELEMENTS) {
      String code = column.variable().startsWith(element.variable) ? code(element, column) : null;
      if (code != null && Units.convertible(column.unit(), element.unit)) {
        double metres = column.level().isEmpty() ? 0 : Double.parseDouble(column.level());
        int depth = element.kind == Kind.SOIL ? (int) Math.round(-metres / 0.0254) : 0;
        // Thermometers stand at 1.25 to 2 m. The code has no height, so no other one may pass.
        boolean isInScreen =
            VariableDictionary.usualLevel(element.variable).equals("2")
                && metres >= 1.25
                && metres <= 2;
        boolean fits =
            element.kind == Kind.SOIL ? depth > 0 : column.level().isEmpty() || isInScreen;
        return fits ? new ShefParameter(element, code, depth) : null;
      }
    }
    return null;
  }

  private static @Nullable String code(Element element, Column column) {
    int seconds = column.intervalSeconds();
    String source = "R" + SOURCES.charAt(column.sensor());
    String suffix = column.variable().substring(element.variable.length());
    if (!suffix.isEmpty()) {
      String letters = element.kind == Kind.SUM ? null : EXTREMES.get(suffix);
      int index = seconds % 3600 == 0 ? EXTREME_HOURS.indexOf(seconds / 3600) : -1;
      return letters == null || index < 0
          ? null
          : element.code + "I" + source + letters.charAt(index);
    }
    if (element.kind != Kind.SUM && seconds <= MEAN_SECONDS_MAX) {
      return element.code + "I" + source;
    }
    if (element.kind == Kind.STATE || seconds == 0) {
      return null;
    }
    int index = seconds % 60 == 0 ? DURATION_MINUTES.indexOf(seconds / 60) : -1;
    if (index >= 0) {
      return element.code + DURATIONS.charAt(index) + source;
    }
    for (int i = 0; i < DV_SECONDS.size(); i++) {
      int count = seconds / DV_SECONDS.get(i);
      if (seconds % DV_SECONDS.get(i) == 0 && count <= 99) {
        return String.format(
            Locale.ROOT, "DV%c%02d/%sV%s", DV_UNITS.charAt(i), count, element.code, source);
      }
    }
    return null;
  }

  /** The value of a cell that is present or missing. */
  String text(ColumnVector cells, int row, boolean isEstimate) {
    String missing = depth > 0 ? "-" + depth + ".9999" : "M";
    if (!cells.isPresent(row)) {
      return missing;
    }
    String qualifier = isEstimate ? "E" : "";
    double stored = cells.doubleAt(row);
    if (Trace.is(cells.column(), stored)) {
      // T means 0.001. Some decoders refuse the letter for snow, others with a qualifier.
      return element.code.startsWith("P") && !isEstimate ? "T" : "0.001" + qualifier;
    }
    double converted = Units.convert(stored, cells.column().unit(), element.unit);
    if (Math.abs(converted) >= (depth > 0 ? 999 : 1e6)) {
      return missing;
    }
    BigDecimal value =
        BigDecimal.valueOf(converted).setScale(element.decimals, RoundingMode.HALF_UP);
    if (depth > 0) {
      BigDecimal pair = value.abs().movePointLeft(3).add(BigDecimal.valueOf(depth));
      return (value.signum() < 0 ? "-" : "") + pair.toPlainString() + qualifier;
    }
    if (element.decimals <= 0) {
      return value.unscaledValue() + qualifier;
    }
    // Precipitation without a point would be read as hundredths.
    value = value.stripTrailingZeros();
    return value.setScale(Math.max(1, value.scale())).toPlainString() + qualifier;
  }
}
