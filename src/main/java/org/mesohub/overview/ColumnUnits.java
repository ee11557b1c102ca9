package org.mesohub.overview;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.UnitSystem;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.query.UnitChoice;
import org.mesohub.query.VariableNames;

/**
 * Chooses the units of an overview's columns. Unless the request names them, they are the stored
 * ones if the stations agree on all, and otherwise all metric.
 */
final class ColumnUnits {
  private final UnitChoice requested;

  /** By variable, the units in which the stations have it. */
  private final Map<String, TreeSet<String>> stored = new LinkedHashMap<>();

  /**
   * @param current the names of the columns of current values
   */
  ColumnUnits(UnitChoice requested, List<Report> stations, List<String> current) {
    this.requested = requested;
    collect(Today.TEMPERATURE, stations, station -> station.today().temperatureUnit());
    collect(PlainNames.PRECIPITATION, stations, station -> station.today().rainUnit());
    for (String name : current) {
      collect(
          variable(name),
          stations,
          station -> {
            Value value = station.current().get(name);
            return value == null ? "" : value.column().unit();
          });
    }
  }

  private void collect(String variable, List<Report> stations, Function<Status, String> unit) {
    Set<String> units = new HashSet<>();
    stations.forEach(station -> units.add(unit.apply(station.status())));
    units.remove("");
    stored.computeIfAbsent(variable, absent -> new TreeSet<>()).addAll(units);
  }

  /**
   * @param name a variable, or one of its columns as tables name it
   */
  String of(String name) {
    String variable = variable(name);
    return requested.unit(variable, byDefault(variable));
  }

  private String byDefault(String variable) {
    String metric = metric(variable);
    if (!metric.isEmpty() && stored.values().stream().anyMatch(units -> units.size() > 1)) {
      return metric;
    }
    TreeSet<String> own = stored.getOrDefault(variable, new TreeSet<>());
    if (!own.isEmpty() || metric.isEmpty()) {
      return own.isEmpty() ? "" : own.first();
    }
    // An empty column follows the others of its quantity.
    return stored.entrySet().stream()
        .filter(other -> metric(other.getKey()).equals(metric))
        .flatMap(other -> other.getValue().stream())
        .findFirst()
        .orElse(metric);
  }

  /** Empty outside the dictionary. */
  private static String metric(String variable) {
    return VariableDictionary.variable(variable)
        .map(known -> VariableDictionary.unit(known, UnitSystem.METRIC))
        .orElse("");
  }

  private static String variable(String name) {
    return VariableNames.find(name).map(one -> one.variable().id()).orElse(name);
  }
}
