package org.mesohub.http.wire.mesonet;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Params;
import org.mesohub.observation.Units;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.derived.Derived;

/** The unit of each group of variables: {@code english}, {@code temp|F,speed|kts} and the like. */
final class MesonetUnits {
  private static final String VISIBILITY = "visibility_in_air";
  private static final String SNOW_DEPTH = "surface_snow_thickness";

  private static final Map<String, String> LABELS =
      Map.ofEntries(
          Map.entry("Cel", "Celsius"),
          Map.entry("[degF]", "Fahrenheit"),
          Map.entry("K", "Kelvin"),
          Map.entry("[kn_i]", "knots"),
          Map.entry("[mi_i]/h", "mph"),
          Map.entry("km/h", "kph"),
          Map.entry("Pa", "Pascals"),
          Map.entry("mbar", "Millibars"),
          Map.entry("[in_i'Hg]", "INHG"),
          Map.entry("mm", "Millimeters"),
          Map.entry("cm", "Centimeters"),
          Map.entry("[in_i]", "Inches"),
          Map.entry("[ft_i]", "ft"),
          Map.entry("[mi_i]", "Statute miles"),
          Map.entry("deg", "Degrees"),
          Map.entry("W/m2", "W/m**2"),
          Map.entry("", "code"));

  /** Variables that change their unit together, with their units in both systems. */
  private enum Group {
    TEMP("Cel", "[degF]", "C, F or K"),
    SPEED("m/s", "[kn_i]", "mps, mph, kph or kts"),
    PRES("Pa", "mbar", "pa or mb"),
    ALTI("Pa", "[in_i'Hg]", "pa or inhg"),
    HEIGHT("m", "[ft_i]", "m or ft"),
    PRECIP("mm", "[in_i]", "mm, cm or in");

    final String metric;
    final String english;
    final String choices;

    Group(String metric, String english, String choices) {
      this.metric = metric;
      this.english = english;
      this.choices = choices;
    }
  }

  private final Map<Group, String> units = new EnumMap<>(Group.class);

  private MesonetUnits(boolean english) {
    for (Group group : Group.values()) {
      units.put(group, english ? group.english : group.metric);
    }
  }

  static MesonetUnits parse(Params params) {
    List<String> words =
        params.list("units").stream().map(part -> part.toLowerCase(Locale.ROOT)).toList();
    var parsed = new MesonetUnits(words.contains("english"));
    for (String word : words) {
      if (!word.equals("english") && !word.equals("metric")) {
        parsed.set(word);
      }
    }
    return parsed;
  }

  private void set(String part) {
    int bar = part.indexOf('|');
    Group group = bar < 0 ? null : group(part.substring(0, bar).strip());
    if (group == null) {
      throw new InvalidQueryException(
          "units: '%s' is not one of metric, english, or GROUP|UNIT with a group of temp, speed, pres, alti, height, precip, as in temp|F"
              .formatted(part));
    }
    String name = part.substring(bar + 1).strip();
    String unit = Units.code(name).orElse("");
    if (!Units.convertible(unit, group.metric)) {
      throw new InvalidQueryException(
          "units: %s is not available in '%s'; use %s"
              .formatted(group.name().toLowerCase(Locale.ROOT), name, group.choices));
    }
    units.put(group, unit);
  }

  private static @Nullable Group group(String name) {
    for (Group group : Group.values()) {
      if (group.name().toLowerCase(Locale.ROOT).equals(name)) {
        return group;
      }
    }
    return null;
  }

  /** UCUM code of the unit in which a variable is told. */
  String of(Variable variable) {
    String unit = variable.unit();
    if (variable.id().equals(VISIBILITY)) {
      return "[mi_i]";
    }
    Group group =
        switch (unit) {
          case "Cel" -> Group.TEMP;
          case "m/s" -> Group.SPEED;
          case "Pa" -> variable.id().equals("altimeter_setting") ? Group.ALTI : Group.PRES;
          case "mm" -> Group.PRECIP;
          case "m" -> variable.id().equals(SNOW_DEPTH) ? Group.PRECIP : Group.HEIGHT;
          default -> null;
        };
    return group == null ? unit : units.getOrDefault(group, unit);
  }

  /** The option {@code units} that gives some variables the units of {@link #of}. */
  String choice(List<String> ids) {
    return ids.stream()
        .map(Derived::unitVariable)
        .distinct()
        .flatMap(id -> VariableDictionary.variable(id).stream())
        .filter(variable -> !of(variable).equals(variable.unit()))
        .map(variable -> "," + variable.id() + "=" + of(variable))
        .collect(Collectors.joining("", "dictionary", ""));
  }

  /** Name of a unit in answers. */
  static String label(String unit) {
    return LABELS.getOrDefault(unit, unit);
  }
}
