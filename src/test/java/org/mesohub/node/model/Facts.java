package org.mesohub.node.model;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.node.model.oracle.Variable;

/** An answer in a form that all interfaces share: numbers and texts under descriptive names. */
final class Facts {
  private static final double TOLERANCE = 1e-3;

  private final Map<String, Object> values = new TreeMap<>();
  private final Map<String, Double> tolerances = new HashMap<>();
  private final Set<String> optional = new HashSet<>();

  /** Adds a fact, unless the value is null, empty or NaN. A name may occur only once. */
  void put(String name, @Nullable Object value) {
    String text = Objects.toString(value, "");
    if (!text.isEmpty() && !text.equals("NaN")) {
      values.merge(name, parse(text), (first, second) -> first + " and " + second);
    }
  }

  void put(String name, double value, double tolerance) {
    put(name, value);
    tolerances.put(name, Math.max(TOLERANCE, tolerance));
  }

  void putAll(String prefix, Map<Variable, Double> cells) {
    cells.forEach((variable, value) -> put(prefix + " " + variable.id, value));
  }

  /** Adds some cells of a table's line. */
  void putColumns(String prefix, Map<String, ?> line, List<String> columns) {
    columns.forEach(column -> put(prefix + " " + column, line.get(column)));
  }

  /** Lets an answer omit a fact. If the answer has it, it must still be right. */
  void allowAbsence(String name) {
    optional.add(name);
  }

  /** The number of required facts about a network. */
  long count(String network) {
    return values.keySet().stream()
        .filter(name -> name.startsWith(network + "/") && !optional.contains(name))
        .count();
  }

  /** How an answer differs from these expected facts. */
  List<String> differences(Facts answer) {
    var names = new TreeSet<>(values.keySet());
    names.addAll(answer.values.keySet());
    return names.stream()
        .filter(name -> !accepts(name, answer.values.get(name)))
        .map(name ->
            "%s is %s, expected %s"
                .formatted(
                    name,
                    answer.values.getOrDefault(name, "absent"),
                    values.getOrDefault(name, "none")))
        .toList();
  }

  private boolean accepts(String name, @Nullable Object actual) {
    if (actual instanceof Double number && values.get(name) instanceof Double expected) {
      return Math.abs(number - expected) <= tolerances.getOrDefault(name, TOLERANCE);
    }
    return actual == null ? optional.contains(name) : actual.equals(values.get(name));
  }

  private static Object parse(String text) {
    return text.charAt(0) == '-' || Character.isDigit(text.charAt(0)) ? number(text) : text;
  }

  private static Object number(String text) {
    try {
      return Double.valueOf(text);
    } catch (NumberFormatException notANumber) {
      return text;
    }
  }
}
