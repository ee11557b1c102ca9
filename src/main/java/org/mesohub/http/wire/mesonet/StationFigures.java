package org.mesohub.http.wire.mesonet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.storage.scan.derived.Derived;

/** The rows of statistics of the stations of one group, until they are written. Thread-safe. */
final class StationFigures {
  /** Cells charged for one row and its text. */
  private static final long ROW_CELLS = 24;

  private final MesonetRequest request;
  private final Map<String, Column> columnsByName;
  private final Map<StationKey, List<Figures>> stations = new TreeMap<>();

  /** By the columns of a station, which many have in common. */
  private final Map<List<Column>, List<Sensor>> sensors = new HashMap<>();

  private long rows;

  /**
   * @param columnsByName the units of the response, as in {@link Sensor#of}
   */
  StationFigures(MesonetRequest request, Map<String, Column> columnsByName) {
    this.request = request;
    this.columnsByName = columnsByName;
  }

  synchronized void add(Figures figures) {
    stations.computeIfAbsent(figures.row().station(), any -> new ArrayList<>()).add(figures);
    rows++;
  }

  synchronized long cells() {
    return ROW_CELLS * rows;
  }

  /** In key order. */
  synchronized List<StationKey> stations() {
    return List.copyOf(stations.keySet());
  }

  synchronized List<Figures> of(Site site) {
    return stations.getOrDefault(site.key(), List.of());
  }

  synchronized void clear() {
    stations.clear();
    sensors.clear();
    rows = 0;
  }

  /** A station's requested sensors, each with one row for each of its periods in time order. */
  synchronized Map<Sensor, List<Figures>> bySensor(Site site) {
    var series = new TreeMap<Column, List<Figures>>();
    of(site).stream()
        .collect(Collectors.groupingBy(one -> List.of(one.row().variable(), one.row().unit())))
        .forEach((key, own) ->
            column(key.get(0), site).ifPresent(one -> series.put(one.withUnit(key.get(1)), own)));
    var found = new LinkedHashMap<Sensor, List<Figures>>();
    for (Sensor sensor : sensors.computeIfAbsent(List.copyOf(series.keySet()), this::sensors)) {
      var periods = new TreeMap<String, List<Figures>>();
      series.forEach((column, own) -> {
        Column plain = PlainNames.plain(column);
        if (sensor.isOf(column) || (plain != null && sensor.isOf(plain))) {
          for (Figures one : own) {
            periods
                .computeIfAbsent(one.row().period(), any -> new ArrayList<>(1))
                .add(one.in(sensor.column().unit()));
          }
        }
      });
      List<Figures> joined =
          periods.values().stream()
              .map(all -> all.size() == 1 ? all.get(0) : Figures.join(all))
              .toList();
      if (!joined.isEmpty()) {
        boolean derived = joined.stream().anyMatch(one -> one.is("derived"));
        found.put(derived ? DerivedSensors.of(sensor, request.wanted(), site) : sensor, joined);
      }
    }
    return found;
  }

  private List<Sensor> sensors(List<Column> columns) {
    return Sensor.of(columns, request.units(), request.wanted(), columnsByName);
  }

  /** The quantity that a row names; empty for a row that is of no variable. */
  static Optional<Column> column(String name, Site site) {
    Predicate<String> isId =
        id ->
            VariableDictionary.variable(id).isPresent()
                || site.variables().contains(id)
                || Derived.named(id).isPresent();
    return isId.test(name)
        ? Optional.of(Column.decimal(name, 0, ""))
        : VariableNames.parse(name).filter(column -> isId.test(column.variable()));
  }
}
