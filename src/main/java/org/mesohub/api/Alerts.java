package org.mesohub.api;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.AlertDefinition;
import org.mesohub.proto.v1.AlertReplay;
import org.mesohub.proto.v1.AlertTerms;

/** The alerts of a node, for all networks. Callable from any thread. */
public interface Alerts {
  Alerts NONE =
      new Alerts() {
        @Override
        public List<RuleState> rules() {
          return List.of();
        }

        @Override
        public Future<List<TestResult>> test(Set<String> names) {
          return Future.succeededFuture(List.of());
        }
      };

  /**
   * This node's rules in the order of its configuration, then the stored ones; a few seconds old at
   * most.
   */
  List<RuleState> rules();

  /** Sends a test message to each destination of some rules. */
  Future<List<TestResult>> test(Set<String> names);

  /** Stores a rule, or removes it if the definition is null, and describes the change. */
  default Future<String> change(Editor editor, String name, @Nullable AlertDefinition definition) {
    return Future.failedFuture(ApiException.unavailable("this node stores no alert rules"));
  }

  /** Sends a test message for a rule that the editor may set. */
  default Future<List<TestResult>> testDraft(Editor editor, AlertDefinition draft) {
    return Future.failedFuture(ApiException.unavailable("this node sends no alerts"));
  }

  /** Counts how often a rule would have fired in the last 30 days, within some networks. */
  default Future<AlertReplay> replay(NetworkScope scope, AlertDefinition draft) {
    return Future.failedFuture(ApiException.unavailable("this node evaluates no alert rules"));
  }

  default boolean hasMailServer() {
    return false;
  }

  /** A caller who changes stored rules. */
  record Editor(String name, boolean admin, NetworkScope scope) {
    public boolean mayChange(RuleState rule) {
      boolean within =
          rule.networks() == null
              ? scope.isAll()
              : !scope.publicOnly() && rule.networks().stream().allMatch(scope::permits);
      return rule.definition() != null
          && (admin || (within && rule.definition().getAuthor().equals(name)));
    }
  }

  /**
   * A rule and its state.
   *
   * @param networks those whose stations it is known to select; null if it selects all
   * @param firing the start of each station's alert, in microseconds. A key without a network names
   *     a peer that does not respond
   * @param problems other than failed deliveries; known only to the leader
   * @param definition null for a rule of the configuration
   * @param terms null for a rule that is not in force
   */
  record RuleState(
      String name,
      String when,
      Duration lasting,
      @Nullable Set<String> networks,
      SortedMap<StationKey, Long> firing,
      List<DestinationState> destinations,
      List<Notice> problems,
      Evaluation evaluation,
      @Nullable AlertDefinition definition,
      @Nullable AlertTerms terms) {

    public boolean concerns(Predicate<String> network) {
      return networks == null || networks.stream().anyMatch(network);
    }
  }

  /**
   * What the last evaluation of a rule could observe.
   *
   * @param state of the rule while no station is firing: "ok", "idle" if none can fire, or
   *     "unknown"
   * @param notices what may be a mistake in the rule
   * @param note why some stations do not fire or resolve; may be empty
   * @param failures the stations whose values are unknown, with causes that may name other networks
   * @param clusters the peer at which each selected station reports; empty for this cluster
   * @param blind the selected stations that cannot fire
   */
  record Evaluation(
      String state,
      List<Notice> notices,
      String note,
      SortedMap<StationKey, String> failures,
      Map<StationKey, String> clusters,
      Set<StationKey> blind) {
    /** Before the first evaluation, after a failed one, and on a follower. */
    public static final Evaluation UNKNOWN =
        new Evaluation("unknown", List.of(), "", Collections.emptySortedMap(), Map.of(), Set.of());

    /** Of a rule that watches no station. */
    public static final Evaluation OK =
        new Evaluation("ok", List.of(), "", Collections.emptySortedMap(), Map.of(), Set.of());

    public List<String> warnings() {
      return Notice.texts(notices);
    }

    /** The state for a caller who sees only some stations. */
    public String stateOf(Predicate<StationKey> shown) {
      boolean idle = clusters.keySet().stream().filter(shown).allMatch(blind::contains);
      return idle && !equals(OK) && state.equals("ok") ? "idle" : state;
    }
  }

  /**
   * The deliveries of a rule to one destination.
   *
   * @param channel "webhook" or "mail"
   * @param address the host of a webhook, or a mail address
   * @param failure of the last attempt; empty if it succeeded
   */
  record DestinationState(String channel, String address, int pending, String failure) {}

  /**
   * The outcome of a test message.
   *
   * @param failure empty if the destination accepted it
   */
  record TestResult(String alert, String destination, String failure) {}
}
