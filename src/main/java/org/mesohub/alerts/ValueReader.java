package org.mesohub.alerts;

import static java.util.concurrent.TimeUnit.MINUTES;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.mesohub.alerts.Readings.Reading;
import org.mesohub.analysis.DerivedReads;
import org.mesohub.analysis.StoredNames;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi;
import org.mesohub.config.AlertSettings.Rule;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.overview.Health;
import org.mesohub.query.AnswerBatch;
import org.mesohub.query.Condition;
import org.mesohub.query.ConditionProbe;
import org.mesohub.query.Conditions;
import org.mesohub.query.Query;
import org.mesohub.query.RuleMode;
import org.mesohub.query.Selection;
import org.mesohub.query.derived.Derived;

/** Reads the recent values that a condition tests. */
final class ValueReader {
  /** Allows for a station's clock that is ahead. */
  private static final long AHEAD_MICROS = MINUTES.toMicros(10);

  /** Of a larger group all stations are read, which is cheaper than a list of them. */
  private static final int NAMED_MAX = 1_000;

  private ValueReader() {}

  /**
   * Reads once for each group of stations with the same look-back, so that a daily station does not
   * lengthen the read of the others. Call it on a context.
   */
  static Future<Map<StationKey, Reading>> read(
      NodeApi node, Rule rule, Condition condition, List<Health> covered, long now) {
    var groups = new HashMap<Long, Map<StationKey, Health>>();
    for (Health station : covered) {
      groups
          .computeIfAbsent(Judge.lookBack(rule, station, now), key -> new HashMap<>())
          .put(station.station(), station);
    }
    groups.remove(0L);
    var latest = new HashMap<StationKey, Reading>();
    Future<Void> done = Future.succeededFuture();
    for (var group : groups.entrySet()) {
      var range = new TimeRange(now - group.getKey(), now + AHEAD_MICROS);
      done = done.compose(previous -> read(node, rule, condition, range, group.getValue(), latest));
    }
    return done.map(latest);
  }

  private static Future<Void> read(
      NodeApi node,
      Rule rule,
      Condition asked,
      TimeRange range,
      Map<StationKey, Health> stations,
      Map<StationKey, Reading> latest) {
    List<StationSelector> named =
        stations.size() > NAMED_MAX
            ? List.of()
            : stations.keySet().stream()
                .map(key -> new StationSelector(key.network(), key.station()))
                .toList();
    var rows = new Selection(range, named, Set.of(), null, List.of());
    List<Derived> derived = Derived.testedBy(asked).stream().toList();
    return StoredNames.resolveConditions(
            node, Query.of(rows.filteredBy(null, List.of(asked))), derived)
        .transform(
            resolved -> {
              if (resolved.failed()) {
                // No row of these stations has a column of that name.
                return resolved.cause() instanceof ApiException e
                        && e.reason() == ApiException.Reason.INVALID
                    ? Future.succeededFuture()
                    : Future.failedFuture(resolved.cause());
              }
              Condition condition = resolved.result().selection().where().get(0);
              Query query =
                  Query.builder(rows)
                      .variables(variables(condition, derived))
                      .rules(RuleMode.WITHOUT_BAD)
                      .build();
              return DerivedReads.prepare(node, query, false, derived)
                  .compose(read -> read.begin().andThen(begun -> read.close()))
                  .compose(result -> fold(rule, condition, result, stations, latest));
            });
  }

  private static List<String> variables(Condition condition, List<Derived> derived) {
    return derived.isEmpty() && !Conditions.isPortable(condition)
        ? Conditions.variables(condition).stream().distinct().toList()
        : ConditionProbe.column(condition).map(Column::variable).stream().toList();
  }

  private static Future<Void> fold(
      Rule rule,
      Condition condition,
      AnswerStream rows,
      Map<StationKey, Health> stations,
      Map<StationKey, Reading> latest) {
    Promise<Void> end = Promise.promise();
    try {
      var readings =
          new Readings(condition, rule.margin(), rows.header().columns(), stations, latest);
      drain(
          rows,
          batch -> {
            readings.add(batch.rows());
            return true;
          },
          end);
    } catch (RuntimeException e) {
      end.fail(e);
    }
    return end.future().andThen(done -> rows.close());
  }

  private static void drain(
      AnswerStream rows, Function<AnswerBatch, Boolean> step, Promise<Void> end) {
    rows.next(step)
        .onComplete(
            more -> {
              if (more == null) {
                end.complete();
              } else {
                drain(rows, step, end);
              }
            },
            end::fail);
  }
}
