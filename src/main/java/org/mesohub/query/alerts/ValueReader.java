package org.mesohub.query.alerts;

import static java.util.concurrent.TimeUnit.MINUTES;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.Reach;
import org.mesohub.api.ResultDrain;
import org.mesohub.api.access.NetworkDescriptions;
import org.mesohub.api.config.AlertSettings;
import org.mesohub.api.config.AlertSettings.Rule;
import org.mesohub.api.routing.Scope;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.query.alerts.Readings.Reading;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.query.question.Answerer;
import org.mesohub.query.question.Owners;
import org.mesohub.query.question.Question;
import org.mesohub.query.question.RainReads;
import org.mesohub.query.question.StoredNames;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.ConditionProbe;
import org.mesohub.storage.scan.Conditions;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.Unadjustable;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.support.concurrent.Futures;
import org.mesohub.weather.overview.Health;
import org.mesohub.weather.statistics.HeapWorkspace;
import org.mesohub.weather.statistics.WindowTotals;

/** Reads the values that a condition tests, once. They are those of the overview. Blocks. */
final class ValueReader {
  /** Allows for a station's clock that is ahead. */
  private static final long AHEAD_MICROS = MINUTES.toMicros(10);

  /**
   * Of a larger group all stations are read, which is cheaper than a list of them. Totals are read
   * in slices of about as many station-days instead, which bounds their memory.
   */
  private static final int NAMED_MAX = 1_000;

  /** Bounds the delay that a failing peer causes for other rules, until it is known to be down. */
  private static final long PEER_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final String INCOMPLETE = "a peer's response is incomplete";

  final Map<StationKey, Reading> readings = new HashMap<>();

  /** The stations whose alert rests only on values that were flagged, changed or deleted since. */
  final Set<StationKey> withdrawn = new HashSet<>();

  /** The stations whose values are unknown, with the causes. */
  final Map<StationKey, String> failures = new HashMap<>();

  private final NodeCalls calls;
  private final NodeApi node;
  private final Readings.Position position;
  private final Rule rule;

  /** Null in the replay of a rule on silence. */
  private final @Nullable Condition asked;

  private final Set<String> down;
  private final long now;
  private final Map<StationKey, Health> covered = new HashMap<>();

  ValueReader(
      NodeCalls calls,
      NodeApi node,
      Readings.Position position,
      List<Health> stations,
      Set<String> down) {
    this.down = down;
    this.calls = calls;
    this.node = node;
    this.position = position;
    this.rule = position.rule();
    this.asked = rule.condition();
    this.now = position.now();
    stations.stream()
        .filter(one -> !one.unreadable() && !variable(one).isEmpty())
        .forEach(one -> covered.put(one.station(), one));
  }

  /** The name to test at a station; empty if it has no battery that the rule's unit measures. */
  private String variable(Health station) {
    if (asked == null) {
      return rule.when();
    }
    if (!asked.variable().equals(AlertSettings.BATTERY)
        || !rule.when().startsWith(asked.variable())) {
      return asked.variable();
    }
    Column battery = station.battery();
    return battery != null
            && (asked.unit().isEmpty()
                || Units.convertible(battery.unit(), ConditionProbe.unit(asked)))
        ? battery.variable()
        : "";
  }

  /**
   * Reads once for each group of stations with the same look-back, so that a daily station does not
   * lengthen the read of the others.
   *
   * @param before the previous read. Totals need days of rows, so those of unchanged stations are
   *     reused
   */
  void readLatest(@Nullable ValueReader before) {
    var groups = new HashMap<Long, List<StationKey>>();
    ValueReader totals =
        before != null && !rule.window().isZero() && before.rule.equals(rule) ? before : null;
    covered.forEach((key, station) -> {
      if (totals != null && totals.isSettled(station)) {
        readings.computeIfAbsent(key, totals.readings::get);
      } else {
        long lookBack = Judge.lookBack(rule, station, position.progress(), now);
        groups.computeIfAbsent(lookBack, absent -> new ArrayList<>()).add(key);
      }
    });
    groups.remove(0L);
    groups.forEach(
        (lookBack, group) -> readings.putAll(read(group, now - lookBack, now + AHEAD_MICROS)));
  }

  /** Whether this read saw a station as it is, and found nothing to report. */
  private boolean isSettled(Health station) {
    StationKey key = station.station();
    Reading reading = readings.get(key);
    return station.equals(covered.get(key))
        && !failures.containsKey(key)
        && (reading == null || reading.turn() == null);
  }

  /**
   * Looks for a value that still supports each alert: among the latest, then on the day of its
   * start, which nearly always has one, and only then in all rows since.
   *
   * @param starts the start of each station's alert
   */
  void findWithdrawn(Map<StationKey, Long> starts) {
    var byDay = new HashMap<Day, Map<StationKey, Long>>();
    starts.forEach((key, start) -> {
      Reading last = readings.get(key);
      if (covered.containsKey(key) && (last == null || !last.holds())) {
        byDay.computeIfAbsent(Day.of(start), absent -> new HashMap<>()).put(key, start);
      }
    });
    byDay.forEach((day, open) -> {
      removeSupported(open, readings);
      removeSupported(open, read(open.keySet(), day.startMicros(), day.endMicros()));
      if (day.endMicros() < now + AHEAD_MICROS) {
        removeSupported(open, read(open.keySet(), day.endMicros(), now + AHEAD_MICROS));
      }
      withdrawn.addAll(open.keySet());
    });
  }

  /** An unknown value may support an alert too. */
  private void removeSupported(Map<StationKey, Long> starts, Map<StationKey, Reading> found) {
    starts
        .entrySet()
        .removeIf(start -> {
          Reading reading = found.get(start.getKey());
          return failures.containsKey(start.getKey())
              || (reading != null && reading.heldMicros() >= start.getValue());
        });
  }

  /** Passes a period to the position's replay. */
  void replay(long from, long to) {
    read(covered.keySet(), from, to);
  }

  private Map<StationKey, Reading> read(Collection<StationKey> keys, long from, long to) {
    var found = new HashMap<StationKey, Reading>();
    // One read for each cluster, so that a failure concerns only its stations.
    var groups = new HashMap<List<?>, List<StationKey>>();
    int count = 0;
    for (StationKey key : new TreeSet<>(keys)) {
      Health station = Objects.requireNonNull(covered.get(key));
      long slice = rule.window().isZero() ? 0 : count++ * (1 + rule.window().toDays()) / NAMED_MAX;
      groups
          .computeIfAbsent(
              List.of(station.cluster(), variable(station), slice), absent -> new ArrayList<>())
          .add(key);
    }
    for (List<StationKey> group : groups.values()) {
      failures.putAll(
          calls.isolate(
              group,
              some -> {
                var stations = new HashMap<StationKey, Health>();
                some.forEach(key -> stations.put(key, covered.get(key)));
                var latest = new HashMap<StationKey, Reading>();
                return query(new TimeRange(from, to), stations, latest)
                    .map(done -> {
                      latest.keySet().removeIf(key -> INCOMPLETE.equals(failures.get(key)));
                      found.putAll(latest);
                      return found;
                    });
              }));
    }
    return found;
  }

  private Future<Void> query(
      TimeRange range, Map<StationKey, Health> stations, Map<StationKey, Reading> latest) {
    List<StationSelector> named =
        stations.size() > NAMED_MAX
            ? List.of()
            : stations.keySet().stream()
                .map(key -> new StationSelector(key.network(), key.station()))
                .toList();
    boolean own = stations.values().iterator().next().cluster().isEmpty();
    Notices notices = Notices.acceptingFailures();
    ReadContext source =
        ReadContext.of(node, notices)
            .reaching(own ? Reach.LOCAL : new Reach(Scope.AUTO, System.nanoTime() + PEER_NANOS));
    Runnable release = source.hold();
    return Futures.attempt(() -> read(source, range, named, stations, latest))
        .andThen(read -> {
          release.run();
          if (notices.failures().stream().anyMatch(peer -> !down.contains(peer.cluster()))) {
            stations.keySet().forEach(key -> failures.put(key, INCOMPLETE));
          }
        });
  }

  private Future<Void> read(
      ReadContext source,
      TimeRange range,
      List<StationSelector> named,
      Map<StationKey, Health> stations,
      Map<StationKey, Reading> latest) {
    Health first = stations.values().iterator().next();
    Set<String> networks =
        stations.keySet().stream().map(StationKey::network).collect(Collectors.toSet());
    var rows = new Selection(range, named, networks, null, List.of());
    if (asked == null) {
      Episodes replay = Objects.requireNonNull(position.replay());
      Query all = Query.builder(rows).quality(Quality.MARK).rules(RuleMode.WITHOUT_BAD).build();
      return fold(
          table(source, all, List.of()), stations, header -> batch -> replay.rows(batch, stations));
    }
    if (!rule.window().isZero()) {
      return totals(source, asked, rows, stations, latest);
    }
    var tested = new Condition(variable(first), asked.op(), asked.values(), asked.unit());
    List<Derived> derived = Derived.testedBy(asked).stream().toList();
    return StoredNames.resolveConditions(
            source, Query.of(rows.filteredBy(null, List.of(tested))), derived)
        .transform(resolved -> {
          if (resolved.failed()) {
            // No row of these stations has a column of that name.
            return resolved.cause() instanceof ApiException e
                    && e.reason() == ApiException.Reason.INVALID
                    && VariableNames.common(asked.variable()).isEmpty()
                ? Future.succeededFuture()
                : Future.failedFuture(resolved.cause());
          }
          Condition condition = resolved.result().selection().where().get(0);
          Query query =
              Query.builder(rows)
                  .variables(variables(condition, derived))
                  .quality(Quality.REMOVE)
                  .rules(RuleMode.WITHOUT_BAD)
                  .build();
          return fold(
              table(source, query, derived),
              stations,
              new Readings(position, condition, stations, latest)::rows);
        });
  }

  /** The query has no condition: {@link Readings} tests the rule's own, in the rule's unit. */
  private static Future<PreparedRead> table(
      ReadContext source, Query query, List<Derived> derived) {
    return new Answerer(source, HeapWorkspace::new, NetworkDescriptions.NONE, Owners.NONE)
        .table(new Question.Table(query, false, derived));
  }

  private Future<Void> totals(
      ReadContext source,
      Condition asked,
      Selection ends,
      Map<StationKey, Health> stations,
      Map<StationKey, Reading> latest) {
    var totals =
        new WindowTotals(
            asked.variable(),
            ends,
            TimeUnit.MICROSECONDS.convert(rule.window()),
            key -> stations.containsKey(key) ? stations.get(key).zone() : "",
            key -> stations.containsKey(key) ? stations.get(key).gauges() : GaugeRecord.NONE);
    Query query = totals.query();
    return RainReads.of(source, query)
        .compose(earlier ->
            fold(table(source, query, List.of()).map(earlier::before), stations, totals::rows))
        .compose(read ->
            calls
                .context()
                .executeBlocking(
                    () -> {
                      new Readings(position, asked, stations, latest).add(totals);
                      return latest;
                    },
                    false))
        .mapEmpty();
  }

  private List<String> variables(Condition condition, List<Derived> derived) {
    Stream<String> sampled =
        derived.isEmpty() && !Conditions.isPortable(condition)
            ? Conditions.variables(condition).stream().distinct()
            : ConditionProbe.column(condition).map(Column::variable).stream();
    return Stream.concat(sampled, ShortExtremes.variable(rule, condition).stream()).toList();
  }

  private Future<Void> fold(
      Future<PreparedRead> prepared,
      Map<StationKey, Health> stations,
      Function<List<Column>, Consumer<ObservationBatch>> reducer) {
    return prepared
        .compose(read -> read.begin().andThen(begun -> read.close()))
        .compose(rows -> fold(rows, stations, reducer));
  }

  private Future<Void> fold(
      AnswerStream rows,
      Map<StationKey, Health> stations,
      Function<List<Column>, Consumer<ObservationBatch>> reducer) {
    try {
      Consumer<ObservationBatch> reduced = reducer.apply(rows.header().columns());
      return ResultDrain.into(
              rows,
              batch -> {
                reduced.accept(batch.rows());
                Unadjustable.find(
                    batch.rows(),
                    0,
                    batch.rows().rows(),
                    (station, time, label) -> {
                      if (asked != null && stations.containsKey(station)) {
                        failures.put(station, Unadjustable.CAUSE);
                      }
                    });
              })
          .mapEmpty();
    } catch (RuntimeException e) {
      rows.close();
      throw e;
    }
  }
}
