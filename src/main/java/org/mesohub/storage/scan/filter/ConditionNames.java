package org.mesohub.storage.scan.filter;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.observation.Column;
import org.mesohub.observation.Named;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;

/** The dictionary's variables, as conditions name them. */
public final class ConditionNames {
  /** A variable with its interval, as tables name it: {@code air_temperature_1h}. */
  private static final Pattern WITH_INTERVAL = Pattern.compile("(.+)_([1-9][0-9]{0,5})(s|min|h|d)");

  private static final Map<String, Long> SECONDS =
      Map.of("s", 1L, "min", 60L, "h", 3_600L, "d", 86_400L);

  private ConditionNames() {}

  /**
   * Resolves the name in a condition, which may also be a common name or end in an interval. Empty
   * if it can only be that of a user's own column.
   */
  public static Optional<Named> resolve(String name) {
    List<String> common = CommonNames.variables(name);
    return VariableDictionary.named(common.isEmpty() ? name : common.get(0))
        .or(() -> withInterval(name));
  }

  /** Resolves a dictionary id that ends in an interval. */
  public static Optional<Named> withInterval(String name) {
    Matcher parts = WITH_INTERVAL.matcher(name);
    if (!parts.matches()) {
      return Optional.empty();
    }
    long seconds = Long.parseLong(parts.group(2)) * SECONDS.getOrDefault(parts.group(3), 1L);
    return VariableDictionary.named(VariableDictionary.SOURCE_DICTIONARY, parts.group(1))
        .filter(named -> seconds <= Integer.MAX_VALUE)
        .map(named -> {
          Variable variable = named.variable();
          return new Named(
              variable,
              new Column(variable.id(), "", 0, (int) seconds, variable.unit(), variable.kind()),
              named.source());
        });
  }
}
