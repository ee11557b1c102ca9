package org.mesohub.query.alerts;

import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.vertx.core.Context;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.config.AlertSettings;
import org.mesohub.api.config.AlertSettings.Rule;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Maintenance;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.proto.v1.AlertCase;
import org.mesohub.proto.v1.AlertReplay;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.weather.overview.Health;
import org.mesohub.weather.overview.State;

/**
 * Runs a rule over the last 30 days, a few stations at a time, with the reads of a live rule.
 * Blocks; for one use.
 */
final class Replay {
  private static final int PERIOD_DAYS = 30;

  /** No read begins later. */
  private static final long RUN_NANOS = SECONDS.toNanos(10);

  /** In rows: the work that ends a group of stations, and the most for one station. */
  private static final long GROUP_COST = 100_000;

  private static final long STATION_COST_MAX = 600_000;

  /** Adding up this many amounts takes about as long as reading a row. */
  private static final int AMOUNTS_PER_ROW = 500;

  private final NodeCalls calls;
  private final AlertService.Parts parts;
  private final Rule rule;
  private final NetworkScope scope;
  private final long to;
  private final long from;
  private final AlertReplay.Builder result = AlertReplay.newBuilder();
  private final List<AlertCase> latest = new ArrayList<>();
  private final Set<StationKey> unread = new TreeSet<>();
  private final Set<StationKey> empty = new TreeSet<>();
  private final Set<StationKey> patchy = new TreeSet<>();
  private Set<String> down = Set.of();
  private long deadline;

  Replay(Context context, AlertService.Parts parts, Rule rule, NetworkScope scope) {
    this.calls = new NodeCalls(context);
    this.parts = parts;
    this.rule = rule;
    this.scope = scope;
    this.to = parts.clockMicros().getAsLong() + 1;
    this.from = to - DAYS.toMicros(PERIOD_DAYS);
  }

  AlertReplay run() {
    var evaluator = new Evaluator(calls.context(), parts);
    var round = evaluator.begin();
    var coverage = evaluator.coverage(rule, round);
    var stations = new ArrayList<>(coverage.covered());
    stations.removeIf(one -> !scope.permits(one.station().network()));
    down = coverage.seen().down();
    result.setSelectedStations(stations.size()).addAllWarnings(rule.warnings());
    note("no station with rows matches", coverage.unmatched());
    if (rule.when().equals(AlertSettings.UNDELIVERED)) {
      return result.addNotes("past failures of deliveries are not recorded").build();
    }
    if (rule.when().equals(AlertSettings.SUSPECT)) {
      return result.addNotes("the findings that were open on past days are not recorded").build();
    }
    unread.addAll(evaluator.unlisted(new HashSet<>(), coverage.selection(), round).keySet());
    stations.removeIf(one -> down.contains(one.cluster()) && one.unreadable());
    stations.forEach(one -> unread.add(one.station()));
    stations.removeIf(one -> one.unreadable() || cost(one) > STATION_COST_MAX);
    readInGroups(stations);
    note("not counted, as these clusters do not respond", down);
    note("not counted, as their rows are unreadable or too many (select fewer stations)", unread);
    note("without values that this rule can test", empty);
    note("with values on only some of the days", patchy);
    if (stations.stream().anyMatch(one -> !one.cluster().isEmpty())) {
      result.addNotes("maintenance of stations at other clusters is not considered");
    }
    if (rule.condition() == null) {
      result.addNotes("a silence is not counted if its reports arrived later");
    }
    return result.addAllLatest(latest).build();
  }

  private void note(String text, Collection<?> names) {
    if (!names.isEmpty()) {
      String listed = BlindSpots.some(List.copyOf(names));
      result.addNotes(
          text + ": " + listed + (listed.endsWith("…") ? " (" + names.size() + " in all)" : ""));
    }
  }

  private long cost(Health station) {
    long hour = State.ASSUMED_INTERVAL_MICROS;
    long step = station.intervalMicros() > 0 ? Math.min(hour, station.intervalMicros()) : hour;
    return (to - from) / step * (1 + MICROSECONDS.convert(rule.window()) / step / AMOUNTS_PER_ROW);
  }

  private void readInGroups(List<Health> stations) {
    deadline = System.nanoTime() + RUN_NANOS;
    for (int next = 0; next < stations.size() && System.nanoTime() - deadline < 0; ) {
      var group = new HashMap<StationKey, Health>();
      for (long cost = 0; next < stations.size() && cost < GROUP_COST; next++) {
        group.put(stations.get(next).station(), stations.get(next));
        cost += cost(stations.get(next));
      }
      var named = Evaluator.named(List.copyOf(group.keySet()));
      for (var info :
          calls
              .await(() ->
                  ReadContext.of(parts.node(), Notices.acceptingFailures()).readableStations(named))
              .stations()) {
        if (Maintenance.endMicros(info.history(), to) > from && group.containsKey(info.key())) {
          read(List.of(group.remove(info.key())), info.history());
        }
      }
      read(group.values(), RecordHistory.NONE);
    }
  }

  /** Reads once for each part of the period between starts and ends of maintenance. */
  private void read(Collection<Health> group, RecordHistory history) {
    var ends = new TreeSet<>(Set.of(to));
    history.notes().stream()
        .filter(Maintenance::is)
        .forEach(
            note -> ends.addAll(List.of(note.period().fromMicros(), note.period().toMicros())));
    var episodes = new Episodes(rule, from);
    var position =
        new Readings.Position(rule, new Progress(to, Map.of()), episodes.firing, to, episodes);
    long lookBack =
        rule.condition() == null
            ? Judge.archiveAge(rule)
            : MICROSECONDS.convert(rule.lasting().plus(rule.resolveAfter()).plusDays(1));
    var sound = new ArrayList<>(group);
    long start = from;
    for (long end : ends.subSet(from, false, to, true)) {
      if (System.nanoTime() - deadline > 0) {
        return;
      }
      long maintenanceEnd = Maintenance.endMicros(history, start);
      sound.replaceAll(one -> one.earlier(end, maintenanceEnd));
      var reader = new ValueReader(calls, parts.node(), position, sound, down);
      reader.replay(start - lookBack, end);
      sound.removeIf(one -> reader.failures.containsKey(one.station()));
      if (rule.condition() == null) {
        sound.forEach(one -> episodes.quietUntil(one, end));
      }
      start = end;
    }
    sound.forEach(one -> count(one.station(), episodes.tally(one)));
  }

  private void count(StationKey key, Episodes.Tally tally) {
    unread.remove(key);
    if (tally.daysWithValues.isEmpty() && tally.times == 0) {
      empty.add(key);
      return;
    }
    if (tally.daysWithValues.size() < PERIOD_DAYS) {
      patchy.add(key);
    }
    result.setTestedStations(result.getTestedStations() + 1);
    result.setTimes(result.getTimes() + tally.times);
    result.setFiringStations(result.getFiringStations() + Math.min(1, tally.times));
    latest.addAll(tally.latest);
    latest.sort(Comparator.comparingLong(AlertCase::getTimeUs).reversed());
    latest.subList(Math.min(latest.size(), Episodes.CASES_MAX), latest.size()).clear();
  }
}
