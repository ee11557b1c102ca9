package org.mesohub.query.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.api.Alerts;
import org.mesohub.api.Alerts.Editor;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.config.AlertSettings;
import org.mesohub.proto.v1.AlertDefinition;

class RuleSetTest {
  private static final AlertSettings CONFIGURED =
      new AlertSettings(List.of(Rules.of("when: silent, body: ntfy")), null, null);

  private static AlertDefinition rule(String name) {
    return AlertDefinition.newBuilder()
        .setName(name)
        .setWhen("suspect")
        .setNotify("r")
        .setAuthor("ann")
        .build();
  }

  @Test
  void a_rule_follows_the_destinations_of_another_and_is_reported_without_them() {
    var stored = Map.of("a", rule("a"));
    assertThat(new RuleSet(CONFIGURED, stored).active.get("a").webhook())
        .isEqualTo(CONFIGURED.rules().get(0).webhook());
    var without = new RuleSet(AlertSettings.NONE, stored);
    assertThat(without.active.get("a").webhook()).isNull();
    assertThat(without.warning("a").orElseThrow().text()).contains("no destination");
  }

  @Test
  void the_configuration_takes_precedence() {
    assertThat(new RuleSet(CONFIGURED, Map.of("r", rule("r"))).active.get("r").when())
        .isEqualTo("silent");
  }

  @Test
  void a_limited_token_watches_a_partners_network_only_in_a_copy() {
    var both = NetworkScope.of(Set.of("uni", "hills@farm"));
    assertThat(RuleSet.withoutRemote(both, rule("a"), Set.of()).getNetworksList())
        .containsExactly("uni");
    assertThat(RuleSet.withoutRemote(both, rule("a"), Set.of("hills@farm")).getNetworksList())
        .containsExactly("hills@farm", "uni");
    Map.of(
            rule("a"), NetworkScope.of(Set.of("hills@farm")),
            rule("a").toBuilder().addAllNetworks(both.networks()).build(), both,
            rule("a").toBuilder().addStations("hills@farm/A").build(), both)
        .forEach((asked, scope) ->
            assertThatThrownBy(() -> RuleSet.withoutRemote(scope, asked, Set.of()))
                .hasMessageContaining("a partner stores hills@farm,"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_number_of_rules_is_bounded(boolean admin) {
    var editor = new Editor("ann", admin, NetworkScope.ALL);
    var states =
        List.of(
            new Alerts.RuleState(
                "r",
                "silent",
                Duration.ZERO,
                null,
                new TreeMap<>(),
                List.of(),
                List.of(),
                Alerts.Evaluation.UNKNOWN,
                null,
                null));
    var stored = new HashMap<String, AlertDefinition>();
    for (int i = 0; i < (admin ? RuleSet.STORED_MAX : RuleSet.PER_CURATOR_MAX); i++) {
      stored.put("a" + i, rule("a" + i));
    }
    var full = new RuleSet(CONFIGURED, stored);
    assertThat(full.admit(editor, rule("a0"), states)).isEqualTo(rule("a0"));
    assertThatThrownBy(() -> full.admit(editor, rule("b"), states))
        .hasMessageContaining("remove one");
  }

  @Test
  void a_restored_rule_and_those_that_name_it_fire_and_are_reported_until_it_has_a_destination() {
    var restored =
        Map.of(
            "a",
            rule("a").toBuilder().clearNotify().build(),
            "b",
            rule("b").toBuilder().setNotify("a").build());
    var rules = new RuleSet(CONFIGURED, restored);
    assertThat(rules.active).containsKeys("a", "b");
    assertThat(rules.warning("a").orElseThrow().text()).contains("set it again", "no destination");
    assertThat(rules.warning("b")).isPresent();
    assertThat(rules.warning("r")).isEmpty();
  }
}
