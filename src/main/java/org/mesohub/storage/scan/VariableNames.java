package org.mesohub.storage.scan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.observation.Column;
import org.mesohub.observation.Named;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Wording;
import org.mesohub.storage.scan.filter.CommonNames;
import org.mesohub.storage.scan.filter.ConditionNames;

/** The names of variables in requests and tables. */
public final class VariableNames {
  /** What {@link #of} writes: the variable, the interval, the level and the sensor. */
  private static final Pattern PARTS =
      Pattern.compile(
          "(.+?)(?:_(\\d{1,4})(s|min|h|d))?(?:_(m?\\d+(?:p\\d+)?)m)?(?:_([1-9]\\d{0,3}))?");

  private static final Map<String, Integer> SECONDS =
      Map.of("s", 1, "min", 60, "h", 3_600, "d", 86_400);

  private VariableNames() {}

  /**
   * The variables that a common name such as {@code rain} or {@code temp} stands for, the principal
   * one first; empty for any other name.
   */
  public static List<String> common(String name) {
    return CommonNames.variables(name);
  }

  /** Resolves a dictionary id, which may end in an interval, or a source's name. */
  public static Optional<Named> find(String name) {
    return VariableDictionary.named(name).or(() -> ConditionNames.withInterval(name));
  }

  /** {@code lwe_thickness_of_precipitation_amount_1d}, {@code soil_temperature_m0p05m_2}. */
  public static String of(Column quantity) {
    var name = new StringBuilder(quantity.variable());
    if (quantity.intervalSeconds() != 0) {
      name.append('_').append(interval(quantity.intervalSeconds()));
    }
    if (!quantity.level().isEmpty()) {
      name.append('_').append(quantity.level().replace('-', 'm').replace('.', 'p')).append('m');
    }
    if (quantity.sensor() != 0) {
      name.append('_').append(quantity.sensor() + 1);
    }
    return name.toString();
  }

  /**
   * A name that {@link #of} has written, for people: {@code precipitation, 1 h}. Any other text,
   * and a variable that has no label, keeps its spelling.
   */
  public static String label(String name) {
    Matcher parts = PARTS.matcher(name);
    if (!parts.matches() || !VariableDictionary.everydayLabels().containsKey(parts.group(1))) {
      return Wording.label(name);
    }
    return parse(name).map(Wording::name).orElse(name);
  }

  /** The quantity, without a unit, for which {@link #of} writes a name. */
  public static Optional<Column> parse(String name) {
    Matcher parts = PARTS.matcher(name);
    if (!parts.matches()) {
      return Optional.empty();
    }
    int seconds =
        parts.group(2) == null
            ? 0
            : Integer.parseInt(parts.group(2)) * SECONDS.getOrDefault(parts.group(3), 1);
    String level = parts.group(4) == null ? "" : parts.group(4).replace('m', '-').replace('p', '.');
    int sensor = parts.group(5) == null ? 0 : Integer.parseInt(parts.group(5)) - 1;
    try {
      var column = new Column(parts.group(1), level, sensor, seconds, "", ValueKind.DECIMAL);
      return Optional.of(column).filter(one -> of(one).equals(name));
    } catch (IllegalArgumentException noColumn) {
      return Optional.empty();
    }
  }

  private static String interval(int seconds) {
    if (seconds % 3_600 == 0) {
      return seconds % 86_400 == 0 ? seconds / 86_400 + "d" : seconds / 3_600 + "h";
    }
    return seconds % 60 == 0 ? seconds / 60 + "min" : seconds + "s";
  }
}
