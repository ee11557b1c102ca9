package org.mesohub.observation.rules;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Calms;
import org.mesohub.observation.Column;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.LoggedStatistic;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Wording;
import org.mesohub.observation.station.Change;

/**
 * The columns that a rule covers, written {@code VARIABLE[@LEVEL][#SENSOR][/SECONDSs]}. A rule is
 * about an instrument: without an interval, a variable includes what else its instrument reports,
 * such as its extremes, and any variable of precipitation includes the others.
 *
 * @param variable a dictionary id, the name of a user's own column, or {@link #ALL}
 * @param level null for any; empty for columns that state none
 * @param sensor {@link #ANY} or a number, like {@code intervalSeconds}
 * @param shifts whether the rule is an offset or a rotation, which leaves deviations and sums over
 *     time alone
 */
public record Target(
    String variable, @Nullable String level, int sensor, int intervalSeconds, boolean shifts) {
  /** Every number but the position. */
  public static final String ALL = "all";

  public static final int ANY = -1;

  private static final Pattern TEXT =
      Pattern.compile(
          "([^@#/\\s]++)(?:@(-?(?:[0-9]{0,9}+\\.)?[0-9]{1,9}+|))?(?:#([0-9]{1,9}))?(?:/([0-9]{1,9})s)?");

  private static final Set<String> POSITION = Set.of("latitude", "longitude", "surface_altitude");

  /** By variable, the others that its instrument reports. */
  private static final Map<String, List<String>> INCLUDED = new HashMap<>();

  private static final Set<String> OTHER_WINDS =
      Set.of(
          "wind_speed_of_gust",
          PlainNames.DAILY_GUST,
          "peak_wind_speed",
          "wind_speed_vector_mean",
          "wind_gust_from_direction",
          "peak_wind_from_direction");

  /** By variable, what its instrument also reports, and only flags and gains cover. */
  private static final Map<String, String> UNSHIFTED =
      Map.of(
          "wind_speed",
          "wind_speed_standard_deviation",
          "wind_from_direction",
          "wind_from_direction_standard_deviation",
          PlainNames.RADIATION,
          "integral_wrt_time_of_" + PlainNames.RADIATION);

  static {
    List<String> gauge =
        List.of(
            PlainNames.PRECIPITATION,
            PlainNames.SINCE_LOCAL_MIDNIGHT,
            PlainNames.SINCE_0000_UTC,
            PlainNames.GAUGE_TOTAL,
            "lwe_precipitation_rate");
    gauge.forEach(variable -> INCLUDED.put(variable, gauge));
    for (String variable : List.of("air_temperature", "surface_temperature", "relative_humidity")) {
      INCLUDED.put(
          variable, List.of(variable + "_maximum", variable + "_minimum", variable + "_midrange"));
    }
    INCLUDED.put(
        "wind_speed",
        List.of(
            "wind_speed_maximum",
            "wind_speed_minimum",
            "wind_speed_midrange",
            "wind_speed_of_gust",
            PlainNames.DAILY_GUST,
            "peak_wind_speed",
            "wind_speed_vector_mean"));
    INCLUDED.put("wind_speed_of_gust", List.of(PlainNames.DAILY_GUST));
    INCLUDED.put(
        "wind_from_direction", List.of("wind_gust_from_direction", "peak_wind_from_direction"));
  }

  /** The target of a flag. */
  public Target(String variable, @Nullable String level, int sensor, int intervalSeconds) {
    this(variable, level, sensor, intervalSeconds, false);
  }

  /** The target of a rule that {@link EditCheck} has accepted. */
  public static Target of(Change.Rule rule) {
    Target named = Objects.requireNonNull(parse(rule.variable()), rule.variable());
    boolean shifts =
        rule instanceof Change.Adjust adjust && adjust.operation() != Change.Operation.GAIN;
    return new Target(named.variable, named.level, named.sensor, named.intervalSeconds, shifts);
  }

  /** Null if the text does not have the form. Names are not resolved. */
  public static @Nullable Target parse(String text) {
    Matcher parts = TEXT.matcher(text);
    return parts.matches()
        ? new Target(parts.group(1), parts.group(2), number(parts.group(3)), number(parts.group(4)))
        : null;
  }

  private static int number(@Nullable String digits) {
    return digits == null ? ANY : Integer.parseInt(digits);
  }

  /** Exactly the level and sensor of a column, at any interval. */
  public static Target ofInstrument(Column column) {
    return new Target(column.variable(), column.level(), column.sensor(), ANY);
  }

  /** Exactly the level, sensor and interval of a column, in any unit. */
  public static Target exactly(Column column) {
    return new Target(column.variable(), column.level(), column.sensor(), column.intervalSeconds());
  }

  /** What precedes the time of a row in a sentence on its value: {@code for the 1 h up to}. */
  public String beforeTime() {
    return intervalSeconds > 0 ? "for the " + Wording.interval(intervalSeconds) + " up to " : "at ";
  }

  /** Whether it names one variable, with its level, sensor and interval. */
  boolean isExact() {
    return !variable.equals(ALL) && level != null && sensor != ANY && intervalSeconds != ANY;
  }

  static boolean isPosition(Column column) {
    return POSITION.contains(column.variable());
  }

  /** Whether a column is a gauge's running total, which restarts at a join. */
  public static boolean isCounter(Column column) {
    return List.of(
            PlainNames.SINCE_LOCAL_MIDNIGHT, PlainNames.SINCE_0000_UTC, PlainNames.GAUGE_TOTAL)
        .contains(column.variable());
  }

  /** Whether a column holds amounts of precipitation, or a counter of them. */
  public static boolean isGaugeReport(Column column) {
    return column.variable().equals(PlainNames.PRECIPITATION) || isCounter(column);
  }

  /** Whether it covers every level, sensor and interval of its variable. */
  public boolean isUnrestricted() {
    return level == null && sensor == ANY && intervalSeconds == ANY;
  }

  public boolean covers(Column column) {
    return column.kind() != ValueKind.TEXT
        && (intervalSeconds == ANY || intervalSeconds == column.intervalSeconds())
        && (includes(column.variable())
            ? isAt(column.level(), column.sensor())
            : coversLogged(column));
  }

  /**
   * Whether it gives way to the rules that name a variable which it covers: a gust, a deviation or
   * a logger's column, but not an extreme of the dictionary.
   */
  boolean yieldsTo(String other) {
    return !variable.equals(ALL)
        && !variable.equals(other)
        && !(INCLUDED.getOrDefault(variable, List.of()).contains(other)
            && !OTHER_WINDS.contains(other));
  }

  private boolean isAt(String otherLevel, int otherSensor) {
    return (level == null || isSameLevel(level, otherLevel))
        && (sensor == ANY || sensor == otherSensor);
  }

  private boolean coversLogged(Column column) {
    LoggedStatistic logged = LoggedStatistic.of(column);
    if (logged == null || (shifts && logged.kind() == LoggedStatistic.Kind.DEVIATION)) {
      return false;
    }
    Column extreme = LoggedStatistic.asExtreme(column);
    if (variable.equals(extreme.variable())) {
      return isAt(extreme.level(), extreme.sensor());
    }
    if (intervalSeconds != ANY) {
      return false;
    }
    if (variable.equals(logged.variable())) {
      String known = logged.level();
      return known == null ? level == null && sensor == ANY : isAt(known, column.sensor());
    }
    // A logger's own mean, such as T107_C or T107_C_Avg beside T107_C_Max.
    return variable.replace("_Avg", "").equals(logged.stem())
        && isAt(column.level(), column.sensor());
  }

  /**
   * Whether the rule may change what a query reads under a name, also by a calm or a logger's
   * column.
   */
  public boolean mayChange(String name) {
    String id = VariableDictionary.named(name).map(named -> named.variable().id()).orElse(name);
    return includes(id)
        || includes(Calms.speedOf(id))
        || LoggedStatistic.of(Column.decimal(name, 0, "")) != null
        || (IntervalExtremes.includes(id) && VariableDictionary.variable(variable).isEmpty());
  }

  /** Whether some column may get both. */
  public boolean overlaps(Target other) {
    return ((includes(other.variable) && !yieldsTo(other.variable))
            || (other.includes(variable) && !other.yieldsTo(variable)))
        && (level == null || other.level == null || isSameLevel(level, other.level))
        && (sensor == ANY || other.sensor == ANY || sensor == other.sensor)
        && (intervalSeconds == ANY
            || other.intervalSeconds == ANY
            || intervalSeconds == other.intervalSeconds);
  }

  /** The variables that it covers, its own first; only {@link #ALL} for that. */
  public List<String> variables() {
    return Stream.concat(Stream.of(variable), INCLUDED.getOrDefault(variable, List.of()).stream())
        .filter(id ->
            id.equals(variable) || (includes(id) && VariableDictionary.variable(id).isPresent()))
        .distinct()
        .toList();
  }

  /** Whether one of its variables passes a test. {@link #ALL} always does. */
  public boolean coversAny(Predicate<String> test) {
    return variable.equals(ALL) || variables().stream().anyMatch(test);
  }

  private boolean includes(String other) {
    return variable.equals(ALL)
        ? !POSITION.contains(other)
        : variable.equals(other)
            || (intervalSeconds == ANY
                && (INCLUDED.getOrDefault(variable, List.of()).contains(other)
                    || (!shifts && other.equals(UNSHIFTED.get(variable)))));
  }

  private static boolean isSameLevel(String a, String b) {
    return a.equals(b)
        || (!a.isEmpty() && !b.isEmpty() && new BigDecimal(a).compareTo(new BigDecimal(b)) == 0);
  }

  @Override
  public String toString() {
    return variable
        + (level == null ? "" : "@" + level)
        + (sensor == ANY ? "" : "#" + sensor)
        + (intervalSeconds == ANY ? "" : "/" + intervalSeconds + "s");
  }
}
