package org.mesohub.weather.statistics;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.mesohub.Internal;
import org.mesohub.observation.Calms;
import org.mesohub.observation.Column;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.LoggedStatistic;
import org.mesohub.observation.Named;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.weather.statistics.precipitation.Reports;

/**
 * A variable as a request names it.
 *
 * @param variable dictionary id, or the name that a file gave it
 * @param intervalSeconds only values of this interval; 0 for any
 */
public record Subject(String name, Kind kind, String variable, int intervalSeconds) {
  /** The best of a station's precipitation variables. */
  public static final String PRECIPITATION = "precipitation";

  static final String DAILY_TEMPERATURE = "daily_temperature";

  private static final Set<String> ALL_PRECIPITATION = Set.of(PRECIPITATION, "precip", "rain");
  private static final Pattern ELEMENT = Pattern.compile("(\\w+)\\.(min|max|mean|midrange)");
  private static final String SPEED = "wind_speed";
  private static final String PEAK = "peak_wind_speed";
  private static final String DIRECTION = "wind_from_direction";
  private static final Set<String> OTHER_AMOUNTS =
      Set.of("thickness_of_snowfall_amount", "thickness_of_ice_accretion");

  /** Amounts that are plain numbers unless a sum is requested, with the unit of the addition. */
  private static final Map<String, String> SUMMABLE =
      Map.of(
          "duration_of_sunshine",
          "s",
          "integral_wrt_time_of_" + PlainNames.RADIATION,
          "J/m2",
          "integral_wrt_time_of_surface_diffuse_downwelling_shortwave_flux_in_air",
          "J/m2",
          "thickness_of_rainfall_amount",
          "mm");

  /** Decides which statistics have a meaning. */
  public enum Kind {
    NUMBER,
    TEMPERATURE,
    /** The daily summary, or one of its elements. */
    DAILY_EXTREMES,
    WIND_SPEED,
    DIRECTION,
    AMOUNT,
    /** Not in the dictionary. */
    UNKNOWN
  }

  /**
   * @param totals whether reports of precipitation stand for amounts, and not for plain numbers
   */
  static Subject parse(String name, boolean totals) {
    if (ALL_PRECIPITATION.contains(name)) {
      return new Subject(name, Kind.AMOUNT, PlainNames.PRECIPITATION, 0);
    }
    return switch (name) {
      case DAILY_TEMPERATURE -> new Subject(name, Kind.DAILY_EXTREMES, "air_temperature", 0);
      case "wind" -> new Subject(name, Kind.WIND_SPEED, SPEED, 0);
      default -> ofElement(name).orElseGet(() -> ofVariable(name, totals));
    };
  }

  /** An element of the daily summary, such as {@code air_temperature.max}. */
  public static Optional<Subject> ofElement(String name) {
    Matcher parts = ELEMENT.matcher(name);
    return VariableDictionary.variable(parts.matches() ? parts.group(1) : "")
        .filter(one ->
            one.kind() != ValueKind.TEXT
                && !isAmount(one.id())
                && kind(one, false) != Kind.DIRECTION)
        .map(one -> new Subject(name, Kind.DAILY_EXTREMES, one.id(), 0));
  }

  /** The daily summary of this temperature. */
  @Internal
  public Subject daily() {
    return new Subject(DAILY_TEMPERATURE, Kind.DAILY_EXTREMES, variable, intervalSeconds);
  }

  /**
   * The element of the daily summary that has the reported extremes of this variable's samples.
   *
   * @param element min or max
   */
  Optional<Subject> reported(String element) {
    boolean isReported =
        kind != Kind.DAILY_EXTREMES
            && extremes(variable).stream()
                .anyMatch(one -> one.startsWith(variable + "_" + element));
    return isReported
        ? Optional.of(
            new Subject(variable + "." + element, Kind.DAILY_EXTREMES, variable, intervalSeconds))
        : Optional.empty();
  }

  /** Whether a day of this summary has a low and a high beside its {@link #element}. */
  @Internal
  public boolean hasBothExtremes() {
    return name.equals(DAILY_TEMPERATURE);
  }

  /** Of a daily summary: min, max, mean or midrange. */
  @Internal
  public String element() {
    return hasBothExtremes() ? "midrange" : name.substring(variable.length() + 1);
  }

  @Internal
  public boolean isGust() {
    return name.equals("wind_speed_of_gust.max");
  }

  /** Equal for subjects whose rows are of one variable. */
  String key() {
    return kind == Kind.DAILY_EXTREMES ? name : variable;
  }

  private static Subject ofVariable(String name, boolean totals) {
    Named named = VariableNames.find(name).orElse(null);
    Derived derived = Derived.named(name).orElse(null);
    if (derived == Derived.CARDINAL_DIRECTION
        || (named != null && named.variable().kind() == ValueKind.TEXT)) {
      throw new InvalidQueryException(
          "var: %s is text and has no statistics; choose a numeric variable".formatted(name));
    }
    if (named == null) {
      return new Subject(name, derived == null ? Kind.UNKNOWN : Kind.NUMBER, name, 0);
    }
    Variable variable = named.variable();
    return new Subject(
        name, kind(variable, totals), variable.id(), named.column().intervalSeconds());
  }

  private static Kind kind(Variable variable, boolean totals) {
    String id = variable.id();
    if (totals && (Reports.VARIABLES.contains(id) || OTHER_AMOUNTS.contains(id))) {
      return Kind.AMOUNT;
    }
    if (id.endsWith("_from_direction")) {
      return Kind.DIRECTION;
    }
    if (id.equals(SPEED)) {
      return Kind.WIND_SPEED;
    }
    return variable.unit().equals("Cel") ? Kind.TEMPERATURE : Kind.NUMBER;
  }

  /** Whether the values of a variable add up over time. */
  public static boolean isAmount(String id) {
    return isPrecipitation(id) || OTHER_AMOUNTS.contains(id) || SUMMABLE.containsKey(id);
  }

  /** Whether a variable is one of the kinds of precipitation reports. */
  @Internal
  public static boolean isPrecipitation(String id) {
    return Reports.VARIABLES.contains(id);
  }

  /** This variable as totals, if it is an amount that is otherwise a plain number. */
  Optional<Subject> summed() {
    return SUMMABLE.containsKey(variable)
        ? Optional.of(new Subject(name, Kind.AMOUNT, variable, intervalSeconds))
        : Optional.empty();
  }

  /** The unit in which its amounts are added. */
  @Internal
  public String amountUnit() {
    return SUMMABLE.getOrDefault(variable, "mm");
  }

  /** The dictionary's variables for the minimum and maximum of another over an interval. */
  public static List<String> extremes(String variable) {
    return IntervalExtremes.of(variable);
  }

  /**
   * A file's own column whose heading is also a name of this variable, such as {@code temperature}
   * or {@code rain}. It is aggregated separately.
   */
  Optional<Subject> namesake() {
    boolean possible =
        isAllPrecipitation()
            ? !name.equals(PRECIPITATION)
            : !name.equals(variable) && VariableDictionary.named(name).isPresent();
    return possible ? Optional.of(new Subject(name, Kind.UNKNOWN, name, 0)) : Optional.empty();
  }

  /** Whether it stands for every kind of precipitation report. */
  @Internal
  public boolean isAllPrecipitation() {
    return kind == Kind.AMOUNT && ALL_PRECIPITATION.contains(name);
  }

  /** Its name in results. */
  public String label() {
    if (isAllPrecipitation()) {
      return PRECIPITATION;
    }
    return kind == Kind.DAILY_EXTREMES
        ? name
        : VariableNames.of(Column.decimal(variable, intervalSeconds, ""));
  }

  /** The variables whose values are aggregated. */
  public List<String> variables() {
    if (isGust()) {
      return List.of(variable, PEAK);
    }
    if (kind == Kind.DAILY_EXTREMES) {
      Stream<String> reported =
          extremes(variable).stream()
              .filter(one ->
                  element().equals("midrange") || one.startsWith(variable + "_" + element()));
      return Stream.concat(reported, Stream.of(variable)).toList();
    }
    return isAllPrecipitation() ? Reports.VARIABLES : List.of(variable);
  }

  /** The variable that is read with each value; empty for none. */
  public String companion() {
    return switch (kind) {
      case WIND_SPEED -> DIRECTION;
      case DIRECTION -> Calms.speedOf(variable);
      case DAILY_EXTREMES -> isGust() ? SPEED : "";
      case AMOUNT -> matches(Reports.METAR_HOUR) ? Reports.METAR : "";
      default -> "";
    };
  }

  /** Whether a column holds values of it. */
  public boolean matches(Column column) {
    if (isGust() && !column.variable().equals(variable)) {
      // The peaks between reports are gusts. A day's peak is a figure of its own.
      return column.kind() != ValueKind.TEXT
          && column.intervalSeconds() == 0
          && List.of(PEAK, PlainNames.DAILY_GUST).contains(column.variable());
    }
    return column.kind() != ValueKind.TEXT
        && variables().contains(column.variable())
        && (intervalSeconds == 0 || intervalSeconds == column.intervalSeconds());
  }

  /** A logger's extreme counts as the dictionary's, unless it is requested under its own name. */
  @Internal
  public Column meaning(Column column) {
    return kind == Kind.UNKNOWN ? column : LoggedStatistic.asExtreme(column);
  }

  /** Whether a column holds its values or their companions. */
  boolean reads(Column stored) {
    Column column = meaning(stored);
    return matches(column)
        || column.variable().equals(companion())
        || column.variable().equals(name);
  }

  List<String> defaultStatistics() {
    return switch (kind) {
      case AMOUNT -> List.of("sum", "trace");
      case DIRECTION -> List.of("mean", "calms");
      case WIND_SPEED -> List.of("mean", "max", "vector_speed", "vector_direction");
      default -> List.of("min", "max", "mean");
    };
  }
}
