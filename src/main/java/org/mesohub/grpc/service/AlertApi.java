package org.mesohub.grpc.service;

import io.vertx.core.Future;
import io.vertx.grpc.server.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Alerts;
import org.mesohub.api.Alerts.DestinationState;
import org.mesohub.api.Alerts.RuleState;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi;
import org.mesohub.api.KnownHoldings;
import org.mesohub.api.NoticeCodec;
import org.mesohub.api.Right;
import org.mesohub.api.access.NetworkView;
import org.mesohub.api.config.AlertSettings;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.notice.Audience;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.AlertDefinition;
import org.mesohub.proto.v1.AlertDestination;
import org.mesohub.proto.v1.AlertReplay;
import org.mesohub.proto.v1.AlertRule;
import org.mesohub.proto.v1.AlertSummary;
import org.mesohub.proto.v1.AlertTestResult;
import org.mesohub.proto.v1.ListAlertsRequest;
import org.mesohub.proto.v1.ListAlertsResponse;
import org.mesohub.proto.v1.RemoveAlertRequest;
import org.mesohub.proto.v1.SettingChange;
import org.mesohub.proto.v1.TestAlertsRequest;
import org.mesohub.proto.v1.TestAlertsResponse;
import org.mesohub.query.local.ApiErrors;

/**
 * Serves {@code mesohub.v1.AlertService}. A caller who is limited to some networks sees the rules
 * and stations of those networks, and neither addresses nor the causes of failures. Only an
 * administrator sees a webhook's response. An anonymous reader sees no rules, which may test values
 * that are withheld from it.
 *
 * @param federation the source of sharing policies
 */
public record AlertApi(Alerts alerts, @Nullable FederationApi federation) {
  /** Keeps a response below the 4 MiB that clients accept. */
  private static final int STATIONS_MAX = 20_000;

  private static final int FAILURES_MAX = 10;

  private static final String WITHHELD = "a token for all networks shows the cause";

  public Service service(ServiceContext context) {
    return context
        .service(org.mesohub.proto.v1.Alerts.getDescriptor().findServiceByName("AlertService"))
        .unary(
            "List",
            Right.READ,
            ListAlertsRequest.parser(),
            (principal, request) ->
                Future.succeededFuture(list(principal, request.getName(), STATIONS_MAX)))
        .unary("Test", Right.ADMIN, TestAlertsRequest.parser(), this::test)
        .unary("TestDraft", Right.CURATE, AlertDefinition.parser(), this::testDraft)
        .unary("Replay", Right.READ, AlertDefinition.parser(), this::replay)
        .unary(
            "Set",
            Right.CURATE,
            AlertDefinition.parser(),
            (principal, rule) -> change(principal, rule.getName(), rule))
        .unary(
            "Remove",
            Right.CURATE,
            RemoveAlertRequest.parser(),
            (principal, request) -> change(principal, request.getName(), null))
        .build();
  }

  private Future<SettingChange> change(Principal by, String name, @Nullable AlertDefinition rule) {
    return ApiErrors.translated(alerts.change(editor(by), name, rule))
        .map(text -> SettingChange.newBuilder().setText(text).build());
  }

  private static Alerts.Editor editor(Principal by) {
    return new Alerts.Editor(by.name(), by.rights().contains(Right.ADMIN), by.scope());
  }

  AlertSummary summary(Principal principal) {
    ListAlertsResponse all = list(principal, "", 0);
    return AlertSummary.newBuilder()
        .setRules(all.getRulesCount())
        .setFiring(all.getRulesList().stream().mapToLong(AlertRule::getFiring).sum())
        .setPending(
            all.getRulesList().stream()
                .flatMap(rule -> rule.getDestinationsList().stream())
                .mapToLong(AlertDestination::getPending)
                .sum())
        .addAllProblems(all.getProblemsList())
        .build();
  }

  private ListAlertsResponse list(Principal principal, String name, int stationsMax) {
    NetworkView view = NetworkView.of(principal.caller().scope(), federation);
    boolean unlimited = view.scope().isAll();
    var response = ListAlertsResponse.newBuilder().setHasMailServer(alerts.hasMailServer());
    int listed = 0;
    for (RuleState state : visible(view, name)) {
      AlertRule.Builder rule =
          response
              .addRulesBuilder()
              .setName(state.name())
              .setWhen(state.when())
              .setNote(unlimited ? state.evaluation().note() : "")
              .setForS(state.lasting().toSeconds());
      Predicate<StationKey> shown = key -> view.showsWhole(key.network());
      if (state.terms() != null) {
        var terms = state.terms().toBuilder();
        rule.setTerms(unlimited ? terms : terms.clearNetworks().clearStations());
      }
      if (state.definition() != null && editor(principal).mayChange(state)) {
        var definition = state.definition().toBuilder().clearWebhook();
        definition.setKeepWebhook(!state.definition().getWebhook().isEmpty());
        rule.setDefinition(unlimited ? definition : definition.clearMail());
      }
      for (Map.Entry<StationKey, Long> firing : state.firing().entrySet()) {
        StationKey key = firing.getKey();
        if (shown.test(key)) {
          rule.setFiring(rule.getFiring() + 1);
          if (listed++ < stationsMax) {
            boolean peer = key.network().isEmpty();
            var entry =
                rule.addStationsBuilder()
                    .setNetwork(key.network())
                    .setStation(peer ? "" : key.station())
                    .setSinceUs(firing.getValue());
            Optional.ofNullable(peer ? key.station() : state.evaluation().clusters().get(key))
                .filter(cluster -> !cluster.isEmpty())
                .ifPresent(entry::setCluster);
          }
        }
      }
      rule.setState(rule.getFiring() > 0 ? "firing" : state.evaluation().stateOf(shown));
      for (DestinationState to : state.destinations()) {
        String destination = to.channel() + (unlimited ? " " + to.address() : "");
        String failure = shownFailure(principal, to.failure());
        rule.addDestinationsBuilder()
            .setName(destination)
            .setPending(to.pending())
            .setFailure(failure);
        if (!failure.isEmpty()) {
          addProblem(
              response, state, ChangeCode.ALERT_NOT_DELIVERED.of(destination, worded(failure)));
        }
      }
      for (Notice problem : state.problems()) {
        addProblem(
            response,
            state,
            unlimited ? problem : Notice.warning("the rule has a problem; " + WITHHELD));
      }
      addFailures(state, view, response);
      if (unlimited || rule.getDefinition().getScope().equals("local")) {
        state.evaluation().notices().forEach(one -> addProblem(response, state, one));
      } else if (hasOutage(state, shown)) {
        addProblem(
            response,
            state,
            Notice.warning("some stations are not watched, as a partner does not respond"));
      }
    }
    return response.build();
  }

  /** Whether a visible station of a rule reports at a cluster that is down. */
  private boolean hasOutage(RuleState state, Predicate<StationKey> shown) {
    Set<String> clusters =
        state.evaluation().clusters().entrySet().stream()
            .filter(one -> shown.test(one.getKey()))
            .map(Map.Entry::getValue)
            .collect(Collectors.toSet());
    return federation != null
        && federation.holdings().stream()
            .filter(held -> clusters.contains(held.cluster()))
            .collect(
                Collectors.toMap(
                    KnownHoldings::cluster, KnownHoldings::isDown, Boolean::logicalAnd))
            .containsValue(true);
  }

  private void addFailures(RuleState state, NetworkView view, ListAlertsResponse.Builder response) {
    Predicate<StationKey> shown = key -> view.showsWhole(key.network());
    var failures =
        state.evaluation().failures().entrySet().stream()
            .filter(one -> shown.test(one.getKey()))
            .toList();
    failures.stream()
        .limit(FAILURES_MAX)
        .forEach(one ->
            addProblem(
                response,
                state,
                Notice.warning(
                    "values of %s are unknown: %s"
                        .formatted(
                            one.getKey(), view.scope().isAll() ? one.getValue() : WITHHELD))));
    if (failures.size() > FAILURES_MAX) {
      addProblem(
          response,
          state,
          Notice.warning(
              "values of %d more stations are unknown".formatted(failures.size() - FAILURES_MAX)));
    }
  }

  private static void addProblem(
      ListAlertsResponse.Builder response, RuleState rule, Notice problem) {
    Notice named = ChangeCode.ALERT_PROBLEM.of(rule.name(), problem);
    response.addProblems(named.text()).addTypedNotices(NoticeCodec.write(named, Audience.COMMAND));
  }

  private Future<TestAlertsResponse> test(Principal principal, TestAlertsRequest request) {
    List<RuleState> rules = visible(NetworkView.ALL, request.getName());
    if (rules.isEmpty()) {
      throw new ApiException(
          ApiException.Reason.NOT_FOUND,
          "the leader has no alert rules; add one with 'mesohub alerts NAME --set'");
    }
    return alerts
        .test(rules.stream().map(RuleState::name).collect(Collectors.toSet()))
        .map(results -> tested(principal, results));
  }

  private Future<TestAlertsResponse> testDraft(Principal by, AlertDefinition draft) {
    return alerts.testDraft(editor(by), draft).map(results -> tested(by, results));
  }

  private static TestAlertsResponse tested(Principal by, List<Alerts.TestResult> results) {
    var response = TestAlertsResponse.newBuilder();
    for (Alerts.TestResult one : results) {
      AlertTestResult.Builder result = response.addResultsBuilder();
      String failure = shownFailure(by, one.failure());
      if (!failure.isEmpty()) {
        result.setNotice(NoticeCodec.write(worded(failure), Audience.COMMAND));
      }
      result
          .setAlert(one.alert())
          .setDestination(
              by.scope().isAll() ? one.destination() : one.destination().split(" ", 2)[0])
          .setFailure(failure);
    }
    return response.build();
  }

  /** The failures of destinations are kept as texts, of which only one is meant for operators. */
  private static Notice worded(String failure) {
    return failure.equals(AlertSettings.NO_MAIL_SERVER)
        ? ChangeCode.MAIL_NOT_SET_UP.of().forCommands(failure)
        : Notice.warning(failure);
  }

  private static String shownFailure(Principal to, String failure) {
    String shown = to.caller().scope().isAll() || failure.isEmpty() ? failure : WITHHELD;
    return editor(to).admin() ? shown : shown.replaceFirst("^(HTTP status \\d+):.*", "$1");
  }

  private Future<AlertReplay> replay(Principal by, AlertDefinition draft) {
    if (!editor(by).admin() && !by.rights().contains(Right.CURATE)) {
      throw new ApiException(
          ApiException.Reason.FORBIDDEN, "to replay a rule, use a token with the right curate");
    }
    return ApiErrors.translated(alerts.replay(by.scope(), draft));
  }

  /** Findings rest on all networks, except for a local rule that names its own. */
  private static boolean hasVisibleEvidence(NetworkView view, RuleState rule) {
    AlertDefinition stored = rule.definition();
    return !rule.when().equals(AlertSettings.SUSPECT)
        || (stored != null
            && stored.getScope().equals("local")
            && stored.getNetworksCount() > 0
            && stored.getNetworksList().stream().allMatch(view::showsWhole));
  }

  /** Returns the visible rule with a name, or all visible rules for an empty name. */
  private List<RuleState> visible(NetworkView view, String name) {
    var all = new ArrayList<RuleState>();
    for (RuleState rule : alerts.rules()) {
      if (view.scope().isAll()
          || (!view.scope().publicOnly()
              && rule.concerns(view::showsWhole)
              && hasVisibleEvidence(view, rule))) {
        all.add(rule);
      }
    }
    List<RuleState> named = all.stream().filter(rule -> rule.name().equals(name)).toList();
    if (!name.isEmpty() && named.isEmpty()) {
      throw new ApiException(
          ApiException.Reason.NOT_FOUND,
          "no alert rule '%s'; the rules are %s"
              .formatted(name, all.stream().map(RuleState::name).toList()));
    }
    return name.isEmpty() ? all : named;
  }
}
