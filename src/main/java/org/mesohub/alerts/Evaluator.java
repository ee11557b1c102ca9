package org.mesohub.alerts;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.mesohub.alerts.Readings.Reading;
import org.mesohub.api.Alerts.Evaluation;
import org.mesohub.api.NodeApi;
import org.mesohub.concurrent.Futures;
import org.mesohub.config.AlertSettings.Rule;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.overview.Health;
import org.mesohub.query.Condition;
import org.mesohub.query.Selection;
import org.mesohub.station.Renames;

/** Gathers the facts for each rule's machine, and steps it. Blocks; not thread-safe. */
final class Evaluator {
  private static final int READ_TIMEOUT_S = 60;

  /** Unchanged rows are read again after this time, as some may no longer be in the future. */
  private static final long REREAD_MICROS = MINUTES.toMicros(1);

  /**
   * What all rules of one round observe.
   *
   * @param version changes with the rows, flags and adjustments
   */
  record Round(NodeApi.Version version, List<Health> stations, Renames renames) {}

  private record Read(List<?> key, Map<StationKey, Reading> readings) {}

  private final Context context;
  private final NodeApi node;
  private final Supplier<Future<List<Health>>> health;
  private final String cluster;
  private final Map<String, RuleMachine> machines = new HashMap<>();
  private final Map<String, Read> reads = new HashMap<>();
  private final Map<String, Evaluation> evaluations = new HashMap<>();

  Evaluator(Context context, NodeApi node, Supplier<Future<List<Health>>> health, String cluster) {
    this.context = context;
    this.node = node;
    this.health = health;
    this.cluster = cluster;
  }

  /** Forgets the candidates and readings of all other rules. */
  void retain(Set<String> rules) {
    machines.keySet().retainAll(rules);
    reads.keySet().retainAll(rules);
    evaluations.keySet().retainAll(rules);
  }

  Round begin(Supplier<Renames> renames) {
    return new Round(await(node::version), await(health), renames.get());
  }

  Ledger step(Rule rule, Ledger ledger, Round round, Timeline time) {
    Selection asked = selection(rule);
    Selection selection = asked.withAllIds(round.renames());
    List<Health> covered =
        round.stations().stream().filter(one -> selection.covers(one.station())).toList();
    Map<StationKey, Reading> readings = readings(rule, covered, round.version(), time.now());
    var facts =
        new RuleMachine.Facts(
            time.now(),
            time.elapsed(),
            time.outage(),
            round.stations(),
            selection::covers,
            round.renames()::current,
            readings);
    Ledger next =
        machines
            .computeIfAbsent(rule.name(), name -> new RuleMachine(cluster))
            .step(rule, ledger, facts);
    List<String> unmatched = Coverage.unmatched(asked, covered, round.renames()::idsOf);
    evaluations.put(rule.name(), Coverage.of(rule, next.firing().keySet(), facts, unmatched));
    return next;
  }

  /** Of the last step that succeeded. */
  Evaluation evaluation(Rule rule) {
    return evaluations.getOrDefault(rule.name(), Evaluation.UNKNOWN);
  }

  /** With the stored names of networks. */
  Selection selection(Rule rule) {
    return node.canonical(
        new Selection(
            TimeRange.ALL,
            rule.stations().stream().map(StationSelector::parse).toList(),
            Set.copyOf(rule.networks()),
            null,
            List.of()));
  }

  private Map<StationKey, Reading> readings(
      Rule rule, List<Health> covered, NodeApi.Version version, long now) {
    Condition condition = rule.condition();
    if (condition == null) {
      return Map.of();
    }
    List<?> key = List.of(rule, version, covered.size(), now / REREAD_MICROS);
    Read read = reads.get(rule.name());
    if (read == null || !read.key().equals(key)) {
      read = new Read(key, await(() -> ValueReader.read(node, rule, condition, covered, now)));
      reads.put(rule.name(), read);
    }
    return read.readings();
  }

  private <T> T await(Supplier<Future<T>> call) {
    var result = new CompletableFuture<T>();
    context.runOnContext(
        started ->
            Futures.attempt(call).onComplete(result::complete, result::completeExceptionally));
    return result.orTimeout(READ_TIMEOUT_S, SECONDS).join();
  }
}
