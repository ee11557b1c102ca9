package org.mesohub.observation;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Variables and values in everyday words and units, for text that people read. */
public final class Wording {

  /** Programs read headings, so those of the other variables keep the words of their ids. */
  private static final Set<String> LABELLED_IN_HEADINGS =
      Set.of(
          PlainNames.PRECIPITATION,
          PlainNames.SINCE_0000_UTC,
          VariableDictionary.CLOUD_BASE,
          "lwe_precipitation_rate",
          "surface_altitude",
          "dew_point_temperature",
          "wind_from_direction",
          "wind_speed_of_gust",
          "air_pressure_at_mean_sea_level",
          "surface_air_pressure",
          "surface_downwelling_shortwave_flux_in_air",
          PlainNames.DIRECT_RADIATION,
          PlainNames.DIFFUSE_RADIATION,
          PlainNames.RADIATION_TOTAL,
          "volume_fraction_of_water_in_soil",
          "cloud_area_fraction",
          "visibility_in_air",
          "surface_snow_thickness",
          "thickness_of_snowfall_amount",
          "heat_index_of_air_temperature",
          "wind_chill_of_air_temperature");

  private static final Map<String, String> UNITS =
      Map.of("Pa", "hPa", "mbar", "hPa", "J/m2", "MJ/m2");

  /** The decimals of the units that do not have one. */
  private static final Map<String, Integer> DECIMALS =
      Map.of("%", 0, "deg", 0, "W/m2", 0, "V", 2, "[in_i]", 2, "[in_i'Hg]", 2, "kPa", 2);

  /** The further sensors of a console, such as {@code channel1_temperature}. */
  private static final Pattern NUMBERED = Pattern.compile("(channel|probe)([0-9]+)_([a-z_]+)");

  private Wording() {}

  /** A variable by itself: {@code Solar radiation}. A file's own column keeps its spelling. */
  public static String title(String variable) {
    Map<String, String> labels = VariableDictionary.everydayLabels();
    String unmarked = Sensitivity.unmarked(variable);
    if (!unmarked.equals(variable) && labels.containsKey(unmarked)) {
      return "Private " + label(unmarked);
    }
    Matcher numbered = NUMBERED.matcher(variable);
    if (numbered.matches()) {
      return "%s %s %s"
          .formatted(
              numbered.group(1).equals("probe") ? "Probe" : "Channel",
              numbered.group(2),
              numbered.group(3).replace('_', ' '));
    }
    String flagged = labels.get(PlainNames.flagged(variable));
    return flagged == null ? labels.getOrDefault(variable, variable) : flagged + " flags";
  }

  /** A variable in a sentence: {@code solar radiation}, {@code GPS formal error}. */
  public static String label(String variable) {
    String title = title(variable);
    return title.equals(variable) || Character.isUpperCase(title.charAt(1))
        ? title
        : Character.toLowerCase(title.charAt(0)) + title.substring(1);
  }

  /** Adds the level and the sensor, but not the interval: {@code soil temperature, at -0.05 m}. */
  public static String label(Column column) {
    return qualified(label(column.variable()), column.withInterval(0));
  }

  /** Adds the interval too: {@code precipitation, 1 h, sensor 2}. */
  public static String name(Column column) {
    return qualified(label(column.variable()), column);
  }

  /** A column in a table or a sentence: {@code temperature, sensor 2 (°C)}. */
  public static String caption(Column column) {
    return caption(name(column), column.unit());
  }

  /** A name with the symbol of a UCUM unit, if there is one: {@code TXx (°C)}. */
  public static String caption(String name, String unit) {
    return unit.isEmpty() ? name : name + " (" + symbol(unit) + ")";
  }

  /** A UCUM unit as people write it: {@code mph}, {@code W/m²}. */
  public static String symbol(String unit) {
    return UnitSymbols.of(unit).replace("m2", "m²");
  }

  /** The released readable heading of a column in a file: {@code air temperature (°C)}. */
  public static String heading(Column column) {
    String unit = column.unit().isEmpty() ? "" : " (" + UnitSymbols.of(column.unit()) + ")";
    return qualified(headingName(column.variable()), column) + unit;
  }

  /** The UCUM code of the unit in which people read a variable. */
  public static String unit(Variable variable, DisplayUnits units) {
    String unit = units.unit(variable);
    return variable.id().equals(PlainNames.SUNSHINE) ? "h" : UNITS.getOrDefault(unit, unit);
  }

  /** A value of a column: {@code 992.3 hPa} for 99230 Pa. */
  public static String value(Column column, double value) {
    String unit = shownUnit(column);
    return Trace.is(column, value)
        ? "a trace"
        : rounded(Units.convert(value, column.unit(), unit), unit);
  }

  /** A difference between values of a column: {@code 3.6 hPa} for 360 Pa. */
  public static String difference(Column column, double difference) {
    String unit = shownUnit(column);
    Units.Conversion conversion = Units.conversion(column.unit(), unit);
    return rounded(conversion.apply(difference) - conversion.apply(0), unit);
  }

  /** A number with the usual decimals and the symbol of its UCUM unit: {@code 28.4 °F}. */
  public static String rounded(double value, String unit) {
    String number = String.format(Locale.ROOT, "%." + DECIMALS.getOrDefault(unit, 1) + "f", value);
    String space = unit.isEmpty() || unit.equals("deg") ? "" : " ";
    return number.replaceFirst("^-(?=[0.]+$)", "") + space + symbol(unit);
  }

  /**
   * The unit in which {@link #value} writes a column. Any but the dictionary's is the reader's
   * choice, and stays.
   */
  public static String shownUnit(Column column) {
    return VariableDictionary.variable(column.variable())
        .filter(variable -> variable.unit().equals(column.unit()))
        .map(variable -> unit(variable, DisplayUnits.of(UnitSystem.METRIC)))
        .orElse(column.unit());
  }

  private static String qualified(String name, Column column) {
    var text = new StringBuilder(name);
    if (column.intervalSeconds() != 0) {
      text.append(", ").append(interval(column.intervalSeconds()));
    }
    if (!column.level().isEmpty()) {
      text.append(", at ").append(column.level()).append(" m");
    }
    if (column.sensor() != 0) {
      text.append(", sensor ").append(column.sensor() + 1);
    }
    return text.toString();
  }

  private static String headingName(String variable) {
    if (VariableDictionary.variable(variable).isEmpty()) {
      return variable;
    }
    String flagged = PlainNames.flagged(variable);
    if (flagged != null) {
      return headingName(flagged) + " flags";
    }
    return LABELLED_IN_HEADINGS.contains(variable) ? label(variable) : variable.replace('_', ' ');
  }

  /** {@code 1 row}, {@code 2 rows} */
  public static String count(long number, String thing) {
    return number + " " + thing + (number == 1 ? "" : "s");
  }

  public static String interval(int seconds) {
    if (seconds % 3_600 == 0) {
      return seconds / 3_600 + " h";
    }
    return seconds % 60 == 0 ? seconds / 60 + " min" : seconds + " s";
  }
}
