package org.mesohub.quality;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;

/**
 * The columns that a rule covers, written {@code VARIABLE[@LEVEL][#SENSOR][/SECONDSs]}. A rule is
 * about an instrument: without an interval, a variable includes its extremes, and any variable of
 * precipitation includes the others.
 *
 * @param variable a dictionary id, the name of a user's own column, or {@link #ALL}
 * @param level null for any; empty for columns that state none
 * @param sensor {@link #ANY} or a number, like {@code intervalSeconds}
 */
@Internal(shared = true)
public record Target(String variable, @Nullable String level, int sensor, int intervalSeconds) {
  /** Every number but the position. */
  public static final String ALL = "all";

  public static final int ANY = -1;

  private static final Pattern TEXT =
      Pattern.compile(
          "([^@#/\\s]++)(?:@(-?(?:[0-9]{0,9}+\\.)?[0-9]{1,9}+|))?(?:#([0-9]{1,9}))?(?:/([0-9]{1,9})s)?");

  private static final Set<String> POSITION = Set.of("latitude", "longitude", "surface_altitude");

  /** By variable, the others that its instrument reports. */
  private static final Map<String, List<String>> INCLUDED = new HashMap<>();

  static {
    List<String> gauge =
        List.of(
            PlainNames.PRECIPITATION,
            PlainNames.SINCE_LOCAL_MIDNIGHT,
            PlainNames.SINCE_0000_UTC,
            "precipitation_gauge_total",
            "lwe_precipitation_rate");
    gauge.forEach(variable -> INCLUDED.put(variable, gauge));
    for (String variable :
        List.of("air_temperature", "surface_temperature", "relative_humidity", "wind_speed")) {
      INCLUDED.put(
          variable, List.of(variable + "_maximum", variable + "_minimum", variable + "_midrange"));
    }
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

  public boolean covers(Column column) {
    return column.kind() != ValueKind.TEXT
        && includes(column.variable())
        && (level == null || isSameLevel(level, column.level()))
        && (sensor == ANY || sensor == column.sensor())
        && (intervalSeconds == ANY || intervalSeconds == column.intervalSeconds());
  }

  /** Whether some column may be covered by both. */
  public boolean overlaps(Target other) {
    return (includes(other.variable) || other.includes(variable))
        && (level == null || other.level == null || isSameLevel(level, other.level))
        && (sensor == ANY || other.sensor == ANY || sensor == other.sensor)
        && (intervalSeconds == ANY
            || other.intervalSeconds == ANY
            || intervalSeconds == other.intervalSeconds);
  }

  /** The variables that it covers, its own first; only {@link #ALL} for that. */
  public List<String> variables() {
    return Stream.concat(Stream.of(variable), INCLUDED.getOrDefault(variable, List.of()).stream())
        .filter(
            id ->
                id.equals(variable)
                    || (includes(id) && VariableDictionary.variable(id).isPresent()))
        .distinct()
        .toList();
  }

  private boolean includes(String other) {
    return variable.equals(ALL)
        ? !POSITION.contains(other)
        : variable.equals(other)
            || (intervalSeconds == ANY
                && INCLUDED.getOrDefault(variable, List.of()).contains(other));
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
