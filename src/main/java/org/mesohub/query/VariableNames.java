package org.mesohub.query;

import java.util.List;
import java.util.Optional;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.Named;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.query.filter.CommonNames;
import org.mesohub.query.filter.VariableResolver;

/** The names of variables in requests and tables. */
public final class VariableNames {
  private VariableNames() {}

  /**
   * The variables that a common name such as {@code rain} or {@code temp} stands for, the principal
   * one first; empty for any other name.
   */
  @Internal(shared = true)
  public static List<String> common(String name) {
    return CommonNames.variables(name);
  }

  /** Resolves a dictionary id, which may end in an interval, or a source's name. */
  public static Optional<Named> find(String name) {
    return VariableDictionary.named(name).or(() -> VariableResolver.withInterval(name));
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

  private static String interval(int seconds) {
    if (seconds % 3_600 == 0) {
      return seconds % 86_400 == 0 ? seconds / 86_400 + "d" : seconds / 3_600 + "h";
    }
    return seconds % 60 == 0 ? seconds / 60 + "min" : seconds + "s";
  }
}
