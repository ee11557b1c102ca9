package org.mesohub.format.source.campbell;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.Synonyms;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.observation.Column;
import org.mesohub.observation.LoggerNames;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;

/**
 * The meaning of a logger's column, from its name, unit and processing. Only samples and means are
 * values of a variable, only totals are precipitation, and only the maximum of the wind is a gust.
 */
public final class LoggerColumns {
  private static final String GUST = "wind_speed_of_gust";
  private static final String DIRECTION = "wind_from_direction";
  private static final String AMOUNT = "lwe_thickness_of_precipitation_amount";
  private static final String FLUX = "surface_downwelling_shortwave_flux_in_air";
  private static final String MOISTURE = "volume_fraction_of_water_in_soil";

  /** Longer names are not matched against the patterns, which take quadratic time. */
  private static final int NAME_CHARS_MAX = 256;

  private static final Pattern WIND_ARRAY = Pattern.compile("(?i)(.*_WVc)\\(([1-4])\\)");
  private static final Pattern HEIGHT = Pattern.compile("_([0-9]{1,3})(c?m)(?:_|$)");
  private static final Pattern SPLIT_HEIGHT = Pattern.compile("_[0-9]{1,2}_[0-9]m(?:_|$)");
  private static final Pattern SOLAR = Pattern.compile("(?:slr|solar).*");
  private static final Pattern WATER_CONTENT = Pattern.compile("vwc?[0-9]*(?:_.*)?");
  private static final Pattern VOLUME_RATIO = Pattern.compile("(c?m)\\^?3/\\1\\^?3");
  private static final Pattern TOTALLED = Pattern.compile("integral_.*|duration_.*|.*_amount");
  private static final Set<String> LEVELS = Set.of("", "smp", "avg", "wvc");

  private LoggerColumns() {}

  /** Whether a processing spans the table's interval. */
  public static boolean isAggregate(String processing) {
    return !processing.isEmpty() && !processing.equalsIgnoreCase("Smp");
  }

  /** The dictionary's column for one of Campbell's usual names; empty for any other. */
  public static Optional<Column> usual(
      String name, String unit, String processing, List<String> allNames) {
    if (name.length() > NAME_CHARS_MAX) {
      return Optional.empty();
    }
    Matcher array = WIND_ARRAY.matcher(name);
    if (array.matches() && !array.group(2).equals("1")) {
      return isDirection(array, unit, allNames) ? inUnit(DIRECTION, "deg") : Optional.empty();
    }
    String folded = name.toLowerCase(Locale.ROOT);
    String kind = processing.toLowerCase(Locale.ROOT);
    String variable = LoggerNames.variable(folded).orElse("");
    boolean isMaximum = kind.equals("max") || (kind.isEmpty() && folded.endsWith("_max"));
    if (isMaximum && (variable.equals("wind_speed") || folded.matches("ws.*_max"))) {
      return inUnit(GUST, unit);
    }
    boolean fits =
        variable.equals(AMOUNT)
            ? kind.equals("tot") || (kind.isEmpty() && folded.endsWith("_tot"))
            : LEVELS.contains(kind);
    boolean isOther = LoggerNames.isOtherQuantity(folded);
    return fits && !isOther && !(array.matches() && variable.equals(DIRECTION))
        ? inUnit(variable, unit)
        : Optional.empty();
  }

  /** The distance from the ground in a name such as {@code AirTC_10m_Avg}, in metres. */
  public static Optional<String> height(String name) {
    Matcher height = HEIGHT.matcher(name);
    if (!height.find()) {
      return Optional.empty();
    }
    var metres =
        new BigDecimal(height.group(1)).movePointLeft(height.group(2).equals("cm") ? 2 : 0);
    return Optional.of(metres.stripTrailingZeros().toPlainString());
  }

  /** Whether a height may be a decimal, as in {@code AirTC_1_5m}, or follow a sensor's number. */
  public static boolean hasUnclearHeight(String name) {
    return SPLIT_HEIGHT.matcher(name).find();
  }

  /**
   * WindVector writes unnamed outputs as an array with one unit: speed and direction; these and the
   * deviation; or speed, vector speed, direction and deviation.
   */
  private static boolean isDirection(Matcher array, String unit, List<String> allNames) {
    long size = allNames.stream().filter(name -> name.startsWith(array.group(1) + "(")).count();
    return array.group(2).equals(size == 4 ? "3" : "2")
        && (size > 2 || UnitNames.code(unit, "m/s").isPresent());
  }

  /** The dictionary's column for an everyday name, such as {@code T2m}; empty for any other. */
  public static Optional<Column> everyday(String name, String unit, String processing) {
    String kind = processing.toLowerCase(Locale.ROOT);
    return HeadingVocabulary.column(stem(name, unit))
        .filter(column -> !column.unit().equals(HeadingVocabulary.UNKNOWN_UNIT))
        .filter(column ->
            switch (column.variable()) {
              case AMOUNT -> kind.equals("tot");
              case GUST -> kind.equals("max") || kind.equals("smp");
              case DIRECTION -> kind.equals("smp") || kind.equals("wvc");
              default -> LEVELS.contains(kind);
            });
  }

  private static Heading stem(String name, String unit) {
    return Heading.of(
        name.replaceFirst("(?i)_?(?:Tot|Smp|WVc)$", "").replaceFirst("^WSpeed", "WindSpeed"), unit);
  }

  /**
   * The dictionary's column for a name that plain tables know as a synonym, such as {@code
   * SoilT_10cm}, or for Campbell's name of radiation or water content; empty for any other.
   */
  public static Optional<Column> synonym(String name, String unit, String processing) {
    String folded = name.toLowerCase(Locale.ROOT);
    String kind = processing.toLowerCase(Locale.ROOT);
    Optional<Column> column;
    if (SOLAR.matcher(folded).matches() && !LoggerNames.isOtherQuantity(folded)) {
      column = inUnit(FLUX, unit).or(() -> inUnit("integral_wrt_time_of_" + FLUX, unit));
    } else if (WATER_CONTENT.matcher(folded).matches() && !LoggerNames.isOtherQuantity(folded)) {
      String depth = height(name).filter(any -> !any.equals("0")).map(m -> "-" + m).orElse("");
      column =
          inUnit(MOISTURE, VOLUME_RATIO.matcher(unit).matches() ? "1" : unit)
              .map(one -> one.withLevel(depth));
    } else {
      column = Synonyms.column(stem(name, unit), false);
    }
    return column
        .filter(one -> !one.unit().equals(HeadingVocabulary.UNKNOWN_UNIT))
        .filter(one ->
            TOTALLED.matcher(one.variable()).matches()
                ? kind.equals("tot")
                : LEVELS.contains(kind));
  }

  /** The column under the logger's own name, with its processing if the name does not show it. */
  public static Column own(String name, String unit, String processing) {
    String folded = name.toLowerCase(Locale.ROOT);
    ValueKind kind = unit.isEmpty() && folded.contains("time") ? ValueKind.TEXT : ValueKind.DECIMAL;
    String suffix = processing.toLowerCase(Locale.ROOT);
    boolean misleads =
        !LEVELS.contains(suffix)
            && !folded.contains(suffix)
            && !(suffix.equals("std") && folded.matches(".*(stdev|sd|sigma).*"))
            && name.length() <= NAME_CHARS_MAX
            && LoggerNames.variable(folded).isPresent();
    // The unit of a wind vector's array is that of its first element.
    Matcher array = WIND_ARRAY.matcher(name.length() > NAME_CHARS_MAX ? "" : name);
    Column column =
        ColumnNames.custom(
            misleads ? name + "_" + processing : name, array.matches() ? "" : unit, kind);
    return VariableDictionary.variable(column.variable()).isEmpty()
        ? column
        : ColumnNames.custom(name + "_" + (processing.isEmpty() ? "Smp" : processing), unit, kind);
  }

  private static Optional<Column> inUnit(String variable, String unit) {
    return VariableDictionary.variable(variable)
        .map(Variable::unit)
        .flatMap(like -> UnitNames.code(unit, like))
        .map(code -> Column.decimal(variable, 0, code));
  }
}
