package org.mesohub.observation;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a column outside the dictionary says about an instrument, by its name: {@code AirTC_Max} is
 * the maximum of the air temperature.
 *
 * @param stem the name without the statistic, such as {@code AirTC}
 * @param variable the dictionary id of what the instrument measures; empty if it is not known
 * @param level as {@link Column#level}; null if the name may mean any level and sensor, as {@code
 *     AirTC_2_Max} does
 */
public record LoggedStatistic(String stem, Kind kind, String variable, @Nullable String level) {
  public enum Kind {
    MAXIMUM,
    MINIMUM,
    DEVIATION,
    /** A vector mean, or the sample at another column's extreme. */
    VALUE
  }

  /** The groups are the stem, one for each {@link Kind}, and an index or a height. */
  private static final Pattern NAME =
      Pattern.compile(
          "(?i)(.{1,64}?)_?(?:(max(?:imum)?)|((?<![0-9])min(?:imum)?)"
              + "|(std(?:d?ev)?|standard_deviation|sd[0-9u]*_wvt)|((?<=_)(?:smm|u_wvt)))"
              + "[cfk]?(_[0-9]{1,3}m?_?|)");

  private static final Pattern TIME = Pattern.compile("(?i)(.{1,64})_TM([xn])");

  /** A name with at most a unit and a height. */
  private static final Pattern UNQUALIFIED =
      Pattern.compile(
          "(?:air_|wind_)?[a-z]+(?:_(?:(?:deg)?[cfk]|pct|ms|mph|kph|knots|mbar|[hk]pa|(?:mm|in)hg))?"
              + "(?:_([1-9][0-9]{0,2})m)?");

  /** Stems that become a further sensor in a table that also has a usual name. */
  private static final Map<String, String> EVERYDAY =
      Map.of(
          "t2m",
          "air_temperature",
          "temp",
          "air_temperature",
          "temperature",
          "air_temperature",
          "humidity",
          "relative_humidity");

  /** The length of a day on which the clocks go back. */
  private static final int DAY_SECONDS_MAX = 25 * 3_600;

  /** Null for a column of the dictionary, and for one whose name states no statistic. */
  public static @Nullable LoggedStatistic of(Column column) {
    if (column.kind() == ValueKind.TEXT
        || VariableDictionary.variable(column.variable()).isPresent()) {
      return null;
    }
    Matcher parts = NAME.matcher(column.variable());
    if (!parts.matches()) {
      return null;
    }
    int kind = 0;
    while (parts.group(2 + kind) == null) {
      kind++;
    }
    return of(column, parts.group(1) + parts.group(parts.groupCount()), Kind.values()[kind]);
  }

  private static LoggedStatistic of(Column column, String stem, Kind kind) {
    if (isInUnitOf(column, stem)) {
      return new LoggedStatistic(stem, kind, stem, column.level());
    }
    String name = stem.toLowerCase(Locale.ROOT);
    String variable = LoggerNames.variable(name).orElse(EVERYDAY.getOrDefault(name, ""));
    if (LoggerNames.isOtherQuantity(name) || !isInUnitOf(column, variable)) {
      return new LoggedStatistic(stem, kind, "", null);
    }
    Matcher plain = UNQUALIFIED.matcher(name);
    if (!plain.matches() || EVERYDAY.containsKey(name)) {
      return new LoggedStatistic(stem, kind, variable, null);
    }
    String height = plain.group(1);
    boolean isUsual = height == null || height.equals(VariableDictionary.usualLevel(variable));
    return new LoggedStatistic(stem, kind, variable, isUsual ? column.level() : height);
  }

  /** The variable of the dictionary for a name such as {@code AirTC_Max}, if it is an extreme's. */
  public static Optional<String> extremeNamed(String name) {
    return Stream.of("Cel", "%", "m/s")
        .map(unit -> asExtreme(Column.decimal(name, 60, unit)).variable())
        .filter(id -> !id.equals(name))
        .findFirst();
  }

  /**
   * The dictionary's extreme whose clock time a logger writes into a text such as {@code
   * AirTC_TMx}; null for any other column. Its unit means nothing.
   */
  public static @Nullable Column timedBy(Column text) {
    Matcher parts =
        text.kind() == ValueKind.TEXT && text.intervalSeconds() > 0
            ? TIME.matcher(text.variable())
            : null;
    if (parts == null || !parts.matches()) {
      return null;
    }
    String name = parts.group(1) + (parts.group(2).equalsIgnoreCase("x") ? "_Max" : "_Min");
    return Stream.of("Cel", "%", "m/s", "hPa")
        .map(unit -> asExtreme(Column.decimal(name, text.intervalSeconds(), unit)))
        .filter(column -> !column.variable().equals(name))
        .map(column ->
            column.variable().equals("wind_speed_maximum")
                ? column.withVariable("wind_speed_of_gust")
                : column)
        .findFirst()
        .orElse(null);
  }

  private static boolean isInUnitOf(Column column, String variable) {
    return VariableDictionary.variable(variable)
        .filter(one -> Units.convertible(column.unit(), one.unit()))
        .isPresent();
  }

  /**
   * The dictionary's column for a known sensor's extreme over at most a day; any other column is
   * returned as it is. A month's "maximum" is usually a mean of daily ones.
   */
  public static Column asExtreme(Column column) {
    int interval = column.intervalSeconds();
    LoggedStatistic logged = interval > 0 && interval <= DAY_SECONDS_MAX ? of(column) : null;
    if (logged == null || logged.level == null) {
      return column;
    }
    String id = logged.variable + "_" + logged.kind.name().toLowerCase(Locale.ROOT);
    return IntervalExtremes.includes(id)
        ? new Column(id, logged.level, column.sensor(), interval, column.unit(), column.kind())
        : column;
  }
}
