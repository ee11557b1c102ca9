package org.mesohub.query.alerts;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Alerts.Editor;
import org.mesohub.api.Alerts.Evaluation;
import org.mesohub.api.Alerts.RuleState;
import org.mesohub.api.ApiException;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.OptionGuard;
import org.mesohub.api.config.AlertSettings;
import org.mesohub.api.config.AlertSettings.Rule;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.Wording;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.AlertDefinition;
import org.mesohub.proto.v1.AlertTerms;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.ConditionProbe;

/** The configured and the stored rules together, and who may change them. Immutable and pure. */
final class RuleSet {

  static final int STORED_MAX = 100;
  static final int PER_CURATOR_MAX = 20;
  private static final int RULE_BYTES_MAX = 4_096;

  final AlertSettings configured;
  final Map<String, AlertDefinition> stored;

  /** The rules in force, by name. */
  final Map<String, Rule> active = new LinkedHashMap<>();

  /** The stored rules that cannot be used, with the causes. */
  final List<RuleState> inactive = new ArrayList<>();

  /** The rules in force that have lost their destinations, as in a restore without secrets. */
  private final Set<String> silenced = new HashSet<>();

  RuleSet(AlertSettings configured, Map<String, AlertDefinition> stored) {
    this.configured = configured;
    this.stored = stored;
    configured.rules().forEach(rule -> active.put(rule.name(), rule));
    stored.values().stream()
        .filter(one -> !isConfigured(one.getName()))
        .sorted(Comparator.comparing(AlertDefinition::getNotify)) // destinations before their users
        .forEach(this::add);
  }

  private void add(AlertDefinition one) {
    try {
      boolean isSilenced = lacksDestination(one);
      active.put(
          one.getName(),
          parse(isSilenced ? one.toBuilder().clearNotify().setNoMessages(true).build() : one));
      if (isSilenced) {
        silenced.add(one.getName());
      }
    } catch (ApiException e) {
      inactive.add(
          new RuleState(
              one.getName(),
              one.getWhen(),
              Duration.ZERO,
              Set.copyOf(one.getNetworksList()),
              Collections.emptySortedMap(),
              List.of(),
              List.of(Notice.warning("not evaluated until it is set again: " + e.getMessage())),
              Evaluation.UNKNOWN,
              one,
              null));
    }
  }

  private boolean lacksDestination(AlertDefinition one) {
    return !one.getNoMessages()
        && (one.getNotify().isEmpty()
            ? one.getWebhook().isEmpty() && one.getMailCount() == 0
            : !hasOwnDestinations(one.getNotify()));
  }

  /** The warning for a rule that has lost its destinations. */
  Optional<Notice> warning(String name) {
    return silenced.contains(name)
        ? Optional.of(
            Notice.warning(
                "sends no messages, because it has no destination: set it again, or the rule that it names with notify"))
        : Optional.empty();
  }

  boolean isConfigured(String name) {
    return configured.rules().stream().anyMatch(rule -> rule.name().equals(name));
  }

  /** Null for a rule of the configuration, which takes precedence. */
  @Nullable AlertDefinition definition(String name) {
    AlertDefinition one = isConfigured(name) ? null : stored.get(name);
    return one == null ? null : unmarked(one);
  }

  private static AlertDefinition unmarked(AlertDefinition one) {
    return one.toBuilder()
        .clearStations()
        .addAllStations(OptionGuard.unmark(one.getStationsList()))
        .build();
  }

  /** A leader that knows no groups must not watch all stations instead. */
  private static AlertDefinition marked(AlertDefinition one) {
    return one.getGroupsCount() == 0
        ? one
        : unmarked(one).toBuilder().addStations(OptionGuard.LIMITS).build();
  }

  private boolean hasOwnDestinations(String name) {
    AlertDefinition one = definition(name);
    return active.containsKey(name)
        && !silenced.contains(name)
        && (one == null || (one.getNotify().isEmpty() && !one.getNoMessages()));
  }

  AlertTerms terms(Rule rule) {
    var terms =
        AlertTerms.newBuilder()
            .addAllNetworks(rule.networks())
            .addAllStations(rule.stations())
            .setSelectsAll(rule.selectsAll())
            .setConfigured(isConfigured(rule.name()))
            .setHasOwnDestinations(hasOwnDestinations(rule.name()));
    Condition condition = rule.condition();
    if (condition != null && Readings.sign(condition) != 0) {
      terms
          .setVariable(RuleMachine.subject(rule))
          .setLabel(
              ConditionProbe.column(condition).map(Wording::label).orElse(condition.variable()))
          .setComparison(condition.op().name())
          .setThreshold(condition.values().get(0))
          .setUnit(ConditionProbe.unit(condition))
          .setWindowS(rule.window().toSeconds());
    }
    return terms.build();
  }

  /** What a draft tests within a scope, whatever its name and destinations. */
  Rule withoutMessages(NetworkScope scope, AlertDefinition draft) {
    var bare = within(scope, draft).clearWebhook().clearBody().clearMail().clearNotify();
    return parse(bare.setName("draft").setNoMessages(true).build());
  }

  Rule parse(AlertDefinition one) {
    var keys = new HashMap<String, Object>();
    unmarked(one).getAllFields().forEach((field, value) -> keys.put(field.getJsonName(), value));
    if (!one.getNotify().isEmpty()) {
      Rule source = active.get(one.getNotify());
      if (source == null || !hasOwnDestinations(source.name())) {
        throw ApiException.invalid(
            ChangeCode.INVALID_VALUE
                .of("no rule '" + one.getNotify() + "' has a destination")
                .at("notify"));
      }
      keys.put("mail", source.mail());
      if (source.webhook() != null) {
        keys.put("webhook", source.webhook().url().toString());
        keys.put("body", source.webhook().body().name());
      }
    }
    return AlertSettings.parse(keys);
  }

  /** Checks that an editor may set a rule, and returns what to store. */
  AlertDefinition admit(Editor editor, AlertDefinition asked, List<RuleState> states) {
    String name = asked.getName();
    if (states.stream().anyMatch(rule -> rule.name().equals(name) && !editor.mayChange(rule))) {
      Notice taken = ChangeCode.ALERT_NAME_TAKEN.of(name);
      throw ApiException.of(ApiException.Reason.FORBIDDEN, taken.text(), taken.at("name"));
    }
    boolean direct =
        !(asked.getWebhook() + asked.getBody()).isEmpty()
            || asked.getMailCount() > 0
            || asked.getKeepWebhook();
    List<String> sources =
        states.stream()
            .filter(rule -> editor.scope().isAll() || rule.concerns(editor.scope()::permits))
            .map(RuleState::name)
            .filter(other -> !other.equals(name) && hasOwnDestinations(other))
            .toList();
    String advice = "notify with one of the rules " + sources;
    if (direct && !editor.admin()) {
      throw forbidden("only a token with the right admin may name a destination; use " + advice);
    }
    if (asked.getNoMessages()) {
      if (direct || !asked.getNotify().isEmpty()) {
        throw ApiException.invalid("a rule without messages has no destination; leave one out");
      }
    } else if (direct ? !asked.getNotify().isEmpty() : !sources.contains(asked.getNotify())) {
      throw ApiException.invalidField(
          "notify",
          ChangeCode.INVALID_VALUE.of("the rule needs either webhook or mail, or " + advice));
    }
    if (!direct) {
      requireUnused(name);
    }
    AlertDefinition next =
        within(editor.scope(), asked)
            .setWebhook(webhook(asked))
            .clearKeepWebhook()
            .setAuthor(editor.name())
            .build();
    long own =
        stored.values().stream().filter(one -> one.getAuthor().equals(editor.name())).count();
    boolean full = stored.size() >= STORED_MAX || (!editor.admin() && own >= PER_CURATOR_MAX);
    if ((full && !stored.containsKey(name)) || next.getSerializedSize() > RULE_BYTES_MAX) {
      throw ApiException.invalid(
          "a cluster stores %d rules of up to %d bytes, and %d for a curator; remove one, or shorten this"
              .formatted(STORED_MAX, RULE_BYTES_MAX, PER_CURATOR_MAX));
    }
    return marked(next);
  }

  private String webhook(AlertDefinition asked) {
    if (!asked.getKeepWebhook() || !asked.getWebhook().isEmpty()) {
      return asked.getWebhook();
    }
    String kept = stored.getOrDefault(asked.getName(), asked).getWebhook();
    if (kept.isEmpty()) {
      throw ApiException.invalid(
          ChangeCode.INVALID_VALUE
              .of(asked.getName() + " has none to keep; give its URL")
              .at("webhook"));
    }
    return kept;
  }

  /** Rules read with the rights of the cluster, so a limited token's rule must state its limits. */
  private static AlertDefinition.Builder within(NetworkScope scope, AlertDefinition asked) {
    AlertDefinition.Builder next = asked.toBuilder();
    if (scope.isAll()) {
      return next;
    }
    if (!asked.getScope().matches("|auto|local")) {
      throw scope.forbidden("the scope '" + asked.getScope() + "'");
    }
    asked.getNetworksList().forEach(scope::require);
    asked.getStationsList().stream()
        .map(station -> StationSelector.parse(station).network())
        .filter(network -> !network.isEmpty())
        .forEach(scope::require);
    next.setScope("local");
    return asked.getNetworksCount() == 0 ? next.addAllNetworks(scope.networks()) : next;
  }

  /**
   * A limited token's rule reads no peer, so this refuses a partner's network that is named, and
   * leaves out one that is implied.
   *
   * @param held the networks with rows in this cluster, such as copies
   */
  static AlertDefinition withoutRemote(
      NetworkScope scope, AlertDefinition asked, Set<String> held) {
    AlertDefinition.Builder next = within(scope, asked);
    Predicate<String> isRemote = one -> !QualifiedName.owner(one).isEmpty() && !held.contains(one);
    List<String> local = next.getNetworksList().stream().filter(isRemote.negate()).toList();
    var named = new TreeSet<>(local.isEmpty() ? next.getNetworksList() : asked.getNetworksList());
    asked.getStationsList().forEach(one -> named.add(StationSelector.parse(one).network()));
    named.removeIf(isRemote.negate());
    if (!named.isEmpty()) {
      throw forbidden(
          "a partner stores %s, so an alert on it needs access to all networks; ask an administrator to add the alert"
              .formatted(String.join(", ", named)));
    }
    return next.clearNetworks().addAllNetworks(local).build();
  }

  void admitRemoval(Editor editor, String name, List<RuleState> states) {
    boolean own =
        states.stream().anyMatch(rule -> rule.name().equals(name) && editor.mayChange(rule));
    if (!stored.containsKey(name) || !(own || editor.admin())) {
      throw new ApiException(ApiException.Reason.NOT_FOUND, ChangeCode.UNKNOWN_ALERT.of(name));
    }
    requireUnused(name);
  }

  private void requireUnused(String name) {
    for (AlertDefinition one : stored.values()) {
      if (one.getNotify().equals(name) && hasOwnDestinations(name) && !isConfigured(name)) {
        throw ApiException.invalid(
            "the rule %s uses the destinations of %s; change or remove it first"
                .formatted(one.getName(), name));
      }
    }
  }

  private static ApiException forbidden(String message) {
    return new ApiException(ApiException.Reason.FORBIDDEN, message);
  }
}
