package org.mesohub.weather.check;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.rules.Target;

/** Finds the sensors that are stopped, and the batteries that are low, at the end of a range. */
final class EquipmentChecks {

  private static final double POLAR_LATITUDE = 65;

  /** A sensor that has been missing for longer is no longer one of the usual ones. */
  private static final long HISTORY_MICROS = 90 * Day.MICROS;

  /** Stations whose records end within one such step share a read. */
  private static final long END_STEP_MICROS = 30 * Day.MICROS;

  /** The heap of a sensor's watch, with its key and its entry in a map. */
  private static final long WATCH_BYTES = 240;

  private final Map<StationKey, Map<Target, SensorWatch>> sensors = new HashMap<>();
  private final Map<StationKey, Map<Column, BatteryWatch>> batteries = new HashMap<>();

  private final Observations observations;
  private long watched;

  private EquipmentChecks(Observations observations) {
    this.observations = observations;
  }

  /**
   * @param variables those to report; all that have checks stand for every column
   */
  static void run(
      Observations observations,
      ReadPlan plan,
      Set<String> variables,
      TimeRange range,
      CheckSuite.Outcomes outcomes) {
    var checks = new EquipmentChecks(observations);
    // A station that has moved is checked once, with its last site.
    Map<StationKey, CheckedSite> sites =
        plan.checked().stream()
            .filter(site -> site.period().contains(range.toMicros() - 1))
            .collect(Collectors.toMap(CheckedSite::station, site -> site));
    // The history precedes a station's own last row, however much later other stations end.
    Map<Long, Set<StationKey>> byEnd = new HashMap<>();
    for (CheckedSite site : sites.values()) {
      long early = Math.max(0, range.toMicros() - site.stored().toMicros());
      long end = range.toMicros() - early / END_STEP_MICROS * END_STEP_MICROS;
      byEnd.computeIfAbsent(end, absent -> new HashSet<>()).add(site.station());
    }
    byEnd.forEach((end, stations) -> {
      var history = new TimeRange(end - HISTORY_MICROS, end).intersect(plan.context());
      FailedRead.<ObservationBatch>guard(
          stations, checks::add, (some, to) -> observations.read(some, Set.of(), history, to));
    });
    boolean all = variables.containsAll(CheckSuite.variables());
    sites.values().stream()
        .flatMap(checks::findings)
        .filter(one ->
            range.contains(one.toMicros()) && (all || variables.contains(one.column().variable())))
        .forEach(outcomes::found);
  }

  private void add(ObservationBatch read) {
    // A batch has the columns of all stations, and telling their kinds apart is slow.
    ObservationBatch batch =
        read.withColumns(
            read.columns().stream()
                .filter(one -> IntStream.range(0, read.rows()).anyMatch(one::isPresent))
                .toList());
    List<ColumnVector> columns =
        batch.columns().stream().filter(one -> one.column().kind() != ValueKind.TEXT).toList();
    var targets = columns.stream().map(one -> SensorWatch.sensorOf(one.column())).toList();
    var levels = columns.stream().filter(one -> Housekeeping.isBattery(one.column())).toList();
    BitSet reports = Housekeeping.reports(batch);
    var watches = new SensorWatch[columns.size()];
    Map<Target, SensorWatch> own = new HashMap<>();
    for (int row = 0; row < batch.rows(); row++) {
      long time = batch.timeMicros()[row];
      if (row == 0 || batch.station()[row] != batch.station()[row - 1]) {
        own = sensors.computeIfAbsent(batch.stationAt(row), absent -> new LinkedHashMap<>());
        watches = new SensorWatch[columns.size()];
      }
      double wind = Double.NaN;
      for (int at = 0; at < columns.size(); at++) {
        if (targets.get(at) != null && columns.get(at).isPresent(row)) {
          Column column = columns.get(at).column();
          double value = columns.get(at).doubleAt(row);
          if (watches[at] == null) {
            watches[at] = own.computeIfAbsent(targets.get(at), absent -> watch(column));
          }
          watches[at].add(time, value);
          if (column.variable().equals("wind_speed") && Units.convertible(column.unit(), "m/s")) {
            double speed = Units.convert(value, column.unit(), "m/s");
            wind = Double.isNaN(wind) ? speed : Math.min(wind, speed);
          }
        }
      }
      if (reports.get(row)) {
        for (SensorWatch sensor : own.values()) {
          sensor.report(time, wind);
        }
      }
      for (ColumnVector cells : levels) {
        if (cells.isPresent(row)) {
          batteries
              .computeIfAbsent(batch.stationAt(row), absent -> new HashMap<>())
              .computeIfAbsent(cells.column(), BatteryWatch::new)
              .add(time, cells.doubleAt(row));
        }
      }
    }
  }

  private SensorWatch watch(Column column) {
    observations.hold(WATCH_BYTES * ++watched);
    return new SensorWatch(column);
  }

  private Stream<Finding> findings(CheckedSite site) {
    StationKey key = site.station();
    boolean polar = Math.abs(site.latitude()) > POLAR_LATITUDE;
    return Stream.concat(
            sensors.getOrDefault(key, Map.of()).values().stream()
                .map(one -> one.finding(key, polar)),
            batteries.getOrDefault(key, Map.of()).values().stream().map(one -> one.finding(key)))
        .filter(Objects::nonNull);
  }
}
