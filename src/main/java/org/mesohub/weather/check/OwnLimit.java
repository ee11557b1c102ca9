package org.mesohub.weather.check;

import java.time.Month;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Compass;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.rules.Target;

/**
 * A limit that a manager has set in an attribute of a station, such as {@code
 * check_range:air_temperature = -30 to 40 Cel; jun-aug 0 to 45 Cel} or {@code
 * check_step:air_temperature#1 = 3 Cel in 5min}. Numbers are in the dictionary's unit.
 */
public final class OwnLimit {
  private static final String RANGE = "check_range:";
  private static final String STEP = "check_step:";
  private static final String MONTHS = "(?:(?<from>[A-Za-z]{3})(?:-(?<to>[A-Za-z]{3}))? +)?";
  private static final String NUMBER = "[0-9]{1,9}(?:\\.[0-9]{1,9})?";
  private static final Pattern RANGE_TEXT =
      Pattern.compile(
          MONTHS + "(?<min>-?" + NUMBER + ") +to +(?<max>-?" + NUMBER + ") *(?<unit>\\S*)");
  private static final Pattern STEP_TEXT =
      Pattern.compile(MONTHS + "(?<max>" + NUMBER + ") *(?<unit>\\S*) +in +(?<time>.+)");

  /** The greatest change within a time. Over longer gaps it grows as {@link Limits.Step} does. */
  record Step(double change, long micros) {
    double limit(long gapMicros) {
      return gapMicros > Math.max(micros, Limits.Step.GAP_MAX)
          ? Double.NaN
          // The allowance is for the conversion of units.
          : change * (1 + 1e-6) * Math.sqrt(Math.max(1, gapMicros / (double) micros));
    }
  }

  /** The limits of one column by month, in UTC. */
  record ByMonth(Map<Month, ValueRange> ranges, Map<Month, Step> steps) {
    static final ByMonth NONE = new ByMonth(Map.of(), Map.of());

    @Nullable ValueRange range(long time) {
      return ranges.isEmpty() ? null : ranges.get(MonthlyLimits.monthOf(time).getMonth());
    }

    @Nullable Step step(long time) {
      return steps.isEmpty() ? null : steps.get(MonthlyLimits.monthOf(time).getMonth());
    }
  }

  private final Target target;
  private final Map<Month, ValueRange> ranges = new EnumMap<>(Month.class);
  private final Map<Month, Step> steps = new EnumMap<>(Month.class);

  private OwnLimit(String name, String text) {
    boolean isRange = name.startsWith(RANGE);
    Target named = Target.parse(name.substring((isRange ? RANGE : STEP).length()));
    if (named == null || !Limits.VARIABLES.contains(named.variable())) {
      throw new IllegalArgumentException(
          "it names no variable that has checks; use a dictionary id, such as air_temperature");
    }
    target = named;
    String own = VariableDictionary.variable(target.variable()).orElseThrow().unit();
    if (!isRange
        && (Gauges.VARIABLES.contains(target.variable())
            || Compass.isDirection(Column.decimal(target.variable(), 0, own)))) {
      throw new IllegalArgumentException("gauges and directions have no step limit; set a range");
    }
    var parts = new ArrayList<Matcher>();
    for (String part : text.split(";", -1)) {
      Matcher words = (isRange ? RANGE_TEXT : STEP_TEXT).matcher(part.strip());
      if (!words.matches()) {
        throw new IllegalArgumentException(
            "cannot read '%.64s'; write it as '%s'"
                .formatted(
                    part.strip(),
                    (isRange ? "0 to 40 %1$s; jun-aug 5 to 45 %1$s" : "3 %s in 5min")
                        .formatted(own)));
      }
      parts.add(words);
    }
    // A part with months overrides one without, in any order.
    parts.sort(Comparator.comparing(words -> words.group("from") != null));
    parts.forEach(words -> add(words, isRange, own));
  }

  private void add(Matcher words, boolean isRange, String own) {
    String unit = words.group("unit").isEmpty() && own.equals("1") ? own : words.group("unit");
    if (!Units.convertible(unit, own)) {
      throw new IllegalArgumentException(
          "'%.64s' needs a unit that converts to %s; add one".formatted(words.group(), own));
    }
    Units.Conversion conversion = Units.conversion(unit, own);
    double max = conversion.apply(Double.parseDouble(words.group("max")));
    if (isRange) {
      double min = conversion.apply(Double.parseDouble(words.group("min")));
      if (min > max) {
        throw new IllegalArgumentException(
            "'%.64s' is empty; write the lower limit first".formatted(words.group()));
      }
      months(words).forEach(month -> ranges.put(month, new ValueRange(min, max)));
    } else {
      long seconds = TimeExpression.seconds(words.group("time")).orElse(0);
      double change = max - conversion.apply(0);
      if (seconds <= 0 || seconds > 86_400 || change <= 0) {
        throw new IllegalArgumentException(
            "'%.64s' is no step; give a change above 0 and a time up to a day, such as 5min"
                .formatted(words.group()));
      }
      months(words).forEach(month -> steps.put(month, new Step(change, seconds * 1_000_000)));
    }
  }

  private static Set<Month> months(Matcher words) {
    if (words.group("from") == null) {
      return EnumSet.allOf(Month.class);
    }
    Month last = month(words.group(words.group("to") == null ? "from" : "to"));
    var months = EnumSet.of(last);
    for (Month month = month(words.group("from")); month != last; month = month.plus(1)) {
      months.add(month);
    }
    return months;
  }

  private static Month month(String name) {
    return Stream.of(Month.values())
        .filter(month -> month.name().startsWith(name.toUpperCase(Locale.ROOT)))
        .findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException("'" + name + "' is no month; use jan to dec"));
  }

  private static Stream<Map.Entry<String, String>> named(Map<String, String> attributes) {
    return attributes.entrySet().stream()
        .filter(one -> one.getKey().startsWith(RANGE) || one.getKey().startsWith(STEP))
        .filter(one -> !one.getValue().isEmpty());
  }

  /** Why some attributes that are named like limits are none. A station list may have any text. */
  public static Stream<String> problems(Map<String, String> attributes) {
    return named(attributes).flatMap(one -> Stream.ofNullable(problem(one))).sorted();
  }

  private static @Nullable String problem(Map.Entry<String, String> attribute) {
    try {
      var unused = new OwnLimit(attribute.getKey(), attribute.getValue());
      return null;
    } catch (IllegalArgumentException e) {
      return "attribute %.96s: %s".formatted(attribute.getKey(), e.getMessage());
    }
  }

  /** In each month, the attribute that names the column most exactly applies. */
  static ByMonth of(Map<String, String> attributes, Column column) {
    List<OwnLimit> limits =
        named(attributes)
            .filter(one -> one.getKey().contains(column.variable()) && problem(one) == null)
            .sorted(Map.Entry.comparingByKey())
            .map(one -> new OwnLimit(one.getKey(), one.getValue()))
            .filter(
                one -> one.target.variable().equals(column.variable()) && one.target.covers(column))
            .sorted(Comparator.comparingInt(OwnLimit::exactness))
            .toList();
    if (limits.isEmpty()) {
      return ByMonth.NONE;
    }
    var all = new ByMonth(new EnumMap<>(Month.class), new EnumMap<>(Month.class));
    for (OwnLimit one : limits) {
      all.ranges.putAll(one.ranges);
      all.steps.putAll(one.steps);
    }
    return all;
  }

  private int exactness() {
    return (target.sensor() == Target.ANY ? 0 : 4)
        + (target.level() == null ? 0 : 2)
        + (target.intervalSeconds() == Target.ANY ? 0 : 1);
  }
}
