package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.observation.UnitSystem;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.filter.VariableResolver;

/**
 * Units of an answer: a system, and others for single variables, {@code
 * metric,air_temperature=degF,SKNT=km/h}.
 *
 * @param system null: as stored
 * @param byVariable dictionary id → UCUM code
 */
public record UnitChoice(@Nullable UnitSystem system, Map<String, String> byVariable) {
  private static final String AS_STORED = "source";
  private static final int LENGTH_MAX = 4_096;

  /** Throws {@link InvalidQueryException} that names the part which is wrong. */
  public static UnitChoice parse(String text) {
    if (text.length() > LENGTH_MAX) {
      throw new InvalidQueryException("units: more than " + LENGTH_MAX + " characters");
    }
    UnitSystem system = null;
    Map<String, String> byVariable = new HashMap<>();
    String[] parts = spelledOut(text).split(",", -1);
    for (int i = 0; i < parts.length; i++) {
      String part = parts[i].strip();
      int equals = part.indexOf('=');
      if (equals > 0) {
        String name = part.substring(0, equals).strip();
        String unit = part.substring(equals + 1).strip();
        List<String> common = VariableNames.common(name);
        Variable variable =
            VariableResolver.resolve(common.isEmpty() ? name : common.get(0)).variable();
        byVariable.put(variable.id(), unit(variable, unit));
        for (String id : common) {
          if (Units.convertible(VariableResolver.resolve(id).variable().unit(), variable.unit())) {
            byVariable.put(id, unit(variable, unit));
          }
        }
      } else if (i == 0) {
        system = system(part);
      } else {
        throw new InvalidQueryException(
            "units: '" + part + "' is not VARIABLE=UNIT, such as air_temperature=degF");
      }
    }
    return new UnitChoice(system, Map.copyOf(byVariable));
  }

  /** Writes a name such as {@code english-mph} as a system and the units that differ from it. */
  private static String spelledOut(String text) {
    String name = text.split(",", 2)[0];
    DisplayUnits units = DisplayUnits.parse(name).orElse(null);
    if (units == null || units.equals(DisplayUnits.of(units.system()))) {
      return text;
    }
    var spelled = new StringBuilder(units.isEnglish() ? "english" : "metric");
    VariableDictionary.variables().stream()
        .filter(one -> !units.unit(one).equals(DisplayUnits.of(units.system()).unit(one)))
        .forEach(one -> spelled.append("," + one.id() + "=" + units.unit(one)));
    return spelled + text.substring(name.length());
  }

  private static @Nullable UnitSystem system(String name) {
    if (name.equals(AS_STORED)) {
      return null;
    }
    String usual =
        switch (name.toLowerCase(Locale.ROOT)) {
          case "imperial", "us" -> "english";
          default -> name;
        };
    Optional<UnitSystem> system = UnitSystem.parse(usual);
    return system.orElseThrow(() ->
        new InvalidQueryException(
            "unknown unit system '%s'; use source, dictionary, metric or english (imperial), or VARIABLE=UNIT"
                .formatted(name)));
  }

  private static String unit(Variable variable, String name) {
    String code = Units.code(name).orElse(name);
    if (variable.unit().isEmpty() || !Units.convertible(variable.unit(), code)) {
      throw new InvalidQueryException(
          "units: '"
              + name
              + "' is not a unit of "
              + variable.id()
              + (variable.unit().isEmpty()
                  ? ", which has none"
                  : "; use one such as " + variable.unit()));
    }
    return code;
  }

  /** The column of the answer that a stored one goes to. */
  public Column target(Column column) {
    String chosen = byVariable.get(column.variable());
    String unit = chosen == null ? usual(column) : chosen;
    if (column.kind() == ValueKind.TEXT
        || unit.isEmpty()
        || unit.equals(column.unit())
        || !Units.convertible(column.unit(), unit)) {
      return column;
    }
    return column.withUnit(unit);
  }

  /** Whether a variable is returned in a chosen unit, rather than as it is stored. */
  boolean chooses(String variable) {
    return system != null || byVariable.containsKey(variable);
  }

  /** The unit in which a variable is returned that is stored in one. */
  public String unit(String variable, String stored) {
    return target(Column.decimal(variable, 0, stored)).unit();
  }

  private String usual(Column column) {
    UnitSystem chosen = system;
    return chosen == null
        ? column.unit()
        : VariableDictionary.variable(column.variable())
            .map(variable -> VariableDictionary.unit(variable, chosen))
            .orElse(column.unit());
  }

  /** A text that {@link #parse} reads as this choice. */
  public String text() {
    var parts =
        new ArrayList<>(
            List.of(
                system == null
                    ? AS_STORED
                    : system.name().toLowerCase(Locale.ROOT).replace('_', '-')));
    new TreeMap<>(byVariable).forEach((variable, unit) -> parts.add(variable + "=" + unit));
    return String.join(",", parts);
  }
}
