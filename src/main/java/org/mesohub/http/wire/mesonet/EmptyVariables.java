package org.mesohub.http.wire.mesonet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;

/**
 * Implements {@code showemptyvars=1}: a station shows every variable that {@code vars} names or,
 * without {@code vars}, that it has ever reported.
 */
final class EmptyVariables {
  private final MesonetRequest request;
  private final Map<String, Column> columnsByName;
  private final Map<String, List<Sensor>> sensorsByName = new HashMap<>();

  /**
   * @param columnsByName the units of the response, as in {@link Sensor#of}
   */
  EmptyVariables(MesonetRequest request, Map<String, Column> columnsByName) {
    this.request = request;
    this.columnsByName = columnsByName;
  }

  /** The station's own sensors, then an empty one for each variable that it lacks. */
  StationColumns complete(StationColumns series, Site site) {
    var own = new ArrayList<Integer>();
    Set<String> covered = new HashSet<>();
    for (int i = 0; i < series.sensors.size(); i++) {
      if (series.hasCells(i)) {
        own.add(i);
        if (series.sensors.get(i).hasDerivedKey()) {
          continue;
        }
        covered.add(series.sensors.get(i).name());
        covered.add(series.sensors.get(i).column().variable());
      }
    }
    Sensor.Wanted wanted = request.wanted();
    var expected = new ArrayList<>(wanted.names());
    expected.addAll(wanted.asked().isEmpty() ? site.variables() : wanted.variables());
    var empty = new ArrayList<Sensor>();
    for (String name : expected) {
      for (Sensor sensor : sensorsByName.computeIfAbsent(name, this::sensors)) {
        if (request.product().shows(sensor)
            && !covered.contains(name)
            && covered.add(sensor.name())) {
          empty.add(sensor);
        }
      }
    }
    return series.select(own, empty);
  }

  /** None for coordinates and flags. */
  private List<Sensor> sensors(String name) {
    Column column =
        VariableDictionary.named(Sensor.SOURCE, name)
            .or(() -> VariableDictionary.named(name))
            .map(named -> named.column())
            .orElseGet(() -> columnsByName.getOrDefault(name, Column.decimal(name, 0, "")));
    // A copy, because an assumed unit must not decide that of real values read later.
    return Sensor.of(
        List.of(column), request.units(), request.wanted(), new HashMap<>(columnsByName));
  }
}
