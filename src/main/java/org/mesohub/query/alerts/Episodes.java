package org.mesohub.query.alerts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.mesohub.api.config.AlertSettings.Rule;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.v1.AlertCase;
import org.mesohub.storage.scan.ConditionProbe.Value;
import org.mesohub.weather.overview.Health;
import org.mesohub.weather.overview.UsableRows;

/**
 * The alerts that {@link Judge} raises if each row arrives at its own time. A row that is read
 * again is ignored. Pure; times are microseconds.
 */
final class Episodes {
  static final int CASES_MAX = 20;

  /** What happened at one station. */
  static final class Tally {
    final List<AlertCase> latest = new ArrayList<>();
    final Set<Day> daysWithValues = new HashSet<>();
    int times;
    private long last = Long.MIN_VALUE;
  }

  final Set<StationKey> firing = new HashSet<>();
  private final Map<StationKey, Tally> tallies = new HashMap<>();
  private final Rule rule;
  private final long from;

  Episodes(Rule rule, long from) {
    this.rule = rule;
    this.from = from;
  }

  /** Takes a value of a condition, and returns whether its station is firing. */
  boolean value(Health station, Readings.Reading reading, Supplier<Value> value) {
    StationKey key = station.station();
    long time = reading.timeMicros();
    if (advance(station, time) && Judge.turns(rule, reading, firing.contains(key))) {
      if (!reading.holds()) {
        firing.remove(key);
      } else if (!station.inMaintenance(time)) {
        fire(station, time, value.get());
      }
    }
    return firing.contains(key);
  }

  /** Takes rows for a rule on silence. */
  void rows(ObservationBatch batch, Map<StationKey, Health> stations) {
    for (int row : UsableRows.of(batch).reports().stream().toArray()) {
      Health station = stations.get(batch.stationAt(row));
      if (station != null) {
        quietUntil(station, batch.timeMicros()[row]);
        if (advance(station, batch.timeMicros()[row])) {
          firing.remove(station.station());
        }
      }
    }
  }

  /** Judges the silence from a station's last report to a time. */
  void quietUntil(Health station, long time) {
    long last = tally(station).last;
    boolean watched = last != Long.MIN_VALUE && time >= from && !station.inMaintenance(time - 1);
    if (watched && Judge.isSilent(rule, station.earlier(last, Long.MIN_VALUE), time)) {
      fire(station, last, new Value("", ""));
    }
  }

  /** Returns whether a time is new, and within the period. */
  private boolean advance(Health station, long time) {
    Tally tally = tally(station);
    boolean counts = time > tally.last && time >= from;
    tally.last = Math.max(tally.last, time);
    if (counts) {
      tally.daysWithValues.add(Day.of(time - from));
    }
    return counts;
  }

  Tally tally(Health station) {
    return tallies.computeIfAbsent(station.station(), absent -> new Tally());
  }

  private void fire(Health station, long time, Value value) {
    StationKey key = station.station();
    if (firing.add(key)) {
      Tally tally = tally(station);
      var one = AlertCase.newBuilder().setNetwork(key.network()).setStation(key.station());
      one.setName(station.name()).setZone(station.zone()).setTimeUs(time);
      tally.latest.add(one.setValue(value.text()).setUnit(value.unit()).build());
      if (++tally.times > CASES_MAX) {
        tally.latest.remove(0);
      }
    }
  }
}
