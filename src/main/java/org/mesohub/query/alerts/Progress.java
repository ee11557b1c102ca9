package org.mesohub.query.alerts;

import static java.util.concurrent.TimeUnit.HOURS;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.internal.v1.AlertProgress;
import org.mesohub.query.alerts.Readings.Reading;
import org.mesohub.weather.overview.Health;

/**
 * The rows that may still change an alert: those from a station's start on, or, as most stations
 * have none, those that were current at {@code time}. Immutable; times are microseconds.
 *
 * <p>A station has its own start in four cases: under a new rule, so that no episode is reported
 * that had ended before; after a recent message, so that an episode is not repeated; while it
 * fires, so that a late row does not split the episode; and while it has no current row, so that
 * all of a logger's backlog is tested.
 */
record Progress(long time, Map<StationKey, Long> starts) {
  static Progress of(AlertLedger ledger, List<Health> stations, long now) {
    AlertProgress stored = ledger.progress();
    var starts = new HashMap<StationKey, Long>();
    stored
        .getStartsList()
        .forEach(
            one -> starts.put(new StationKey(one.getNetwork(), one.getStation()), one.getTimeUs()));
    return stored.getTimeUs() == 0
        ? fresh(stations, now)
        : new Progress(stored.getTimeUs(), starts);
  }

  /**
   * That of a new or changed rule, and of a release that records none. Of the rows that are stored
   * already, only a station's latest can change its alert.
   */
  static Progress fresh(List<Health> stations, long now) {
    var starts = new HashMap<StationKey, Long>();
    stations.forEach(one -> starts.put(one.station(), one.lastRowMicros() + 1));
    return new Progress(now, starts);
  }

  /**
   * @param reported the time of each value that a new message reports
   */
  AlertProgress toProto(Map<StationKey, Long> reported) {
    var all = new TreeMap<>(starts);
    reported.forEach((key, at) -> all.merge(key, at, Math::max));
    var stored = AlertProgress.newBuilder().setTimeUs(time);
    all.forEach((key, start) -> stored.addStarts(AlertLedger.entry(key, start)));
    return stored.build();
  }

  /** With the current ids of the stations that are no longer listed. */
  Progress renamed(List<Health> stations, UnaryOperator<StationKey> currentId) {
    var unlisted = new HashMap<>(starts);
    stations.forEach(one -> unlisted.remove(one.station()));
    var next = new HashMap<>(starts);
    next.keySet().removeAll(unlisted.keySet());
    unlisted.forEach((key, start) -> next.merge(currentId.apply(key), start, Math::max));
    return new Progress(time, next);
  }

  boolean isOpen(Health station, long rowTime, long now) {
    Long start = starts.get(station.station());
    return now - rowTime <= Judge.CURRENT_MAX
        && rowTime >= station.maintenanceEndMicros()
        && (start == null ? Judge.isCurrent(time - rowTime, station) : rowTime >= start);
  }

  /** After a round. A row that changes an alert stays open until its message is stored. */
  Progress after(RuleMachine.Facts facts, Set<StationKey> firing) {
    long now = facts.now();
    var next = new HashMap<>(starts);
    for (Health station : facts.stations()) {
      StationKey key = station.station();
      Long start = starts.get(key);
      if (!facts.covered().test(key) || (start != null && facts.failures().containsKey(key))) {
        continue;
      }
      Reading reading = facts.readings().get(key);
      long age = now - station.lastRowMicros();
      if (reading != null && reading.turn() != null) {
        next.putIfAbsent(key, reading.turn().timeMicros());
      } else if (!Judge.isCurrent(age, station)
          || (station.intervalMicros() == 0 && age > HOURS.toMicros(1))) {
        next.putIfAbsent(key, station.lastRowMicros() + 1); // its backlog begins here
      } else if (reading != null && reading.holds() && firing.contains(key)) {
        next.merge(key, reading.timeMicros(), Math::max); // a late row does not split the episode
      } else if (start != null && !Judge.isCurrent(now - start, station)) {
        next.remove(key);
      }
    }
    next.values().removeIf(start -> start < now - Judge.CURRENT_MAX);
    return new Progress(now, next);
  }
}
