package org.mesohub.weather.overview;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.UnitSystem;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.UnitChoice;
import org.mesohub.storage.scan.VariableNames;

/**
 * Chooses the units of an overview's columns. Unless the request names them, they are the stored
 * ones if the stations agree on all, and otherwise all metric.
 */
final class ColumnUnits {
  private final UnitChoice requested;

  /** By variable, the units in which the stations have it. */
  private final Map<String, Set<String>> stored = new LinkedHashMap<>();

  /**
   * @param current the names of the columns of current values
   */
  ColumnUnits(UnitChoice requested, List<StationStatus> stations, List<String> current) {
    this.requested = requested;
    Set<String> degrees = storedOf(Today.TEMPERATURE);
    Set<String> depths = storedOf(PlainNames.PRECIPITATION);
    List<Set<String>> columns = current.stream().map(name -> storedOf(variable(name))).toList();
    for (StationStatus report : stations) {
      Status station = report.status();
      degrees.add(station.today().temperatureUnit());
      depths.add(station.today().rainUnit());
      for (int at = 0; at < columns.size(); at++) {
        Value value = station.current().get(current.get(at));
        if (value != null) {
          columns.get(at).add(value.column().unit());
        }
      }
    }
    stored.values().forEach(units -> units.remove(""));
  }

  private Set<String> storedOf(String variable) {
    return stored.computeIfAbsent(variable, absent -> new LinkedHashSet<>());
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
    Set<String> own = storedOf(variable);
    if (!own.isEmpty() || metric.isEmpty()) {
      return own.isEmpty() ? "" : own.iterator().next();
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
