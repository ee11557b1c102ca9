package org.mesohub.api.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecurityConfigTest {
  private static final String TOKEN = "security: {tokens: [{principal: a, token: 12345678, %s}]}\n";
  private static final String READER = TOKEN.formatted("rights: [read]");

  private static NodeConfig parse(String yaml) throws ConfigException {
    return ConfigFile.parse(
        "test",
        yaml,
        Path.of(""),
        Map.of("SECRET", "a\"b,#}'${PORT}\\$1\n", "PORT", "9000", "EMPTY", ""));
  }

  @Test
  void variables_are_values_and_never_yaml() throws Exception {
    NodeConfig config =
        parse(
            """
            # ${UNSET}
            listen: ${HOST:-127.0.0.1}:${PORT}
            mongo: ${EMPTY:-}
            data: "$${PORT}/$PORT"
            security: {tokens: [{principal: a, token: ${SECRET}, rights: [${RIGHT:-read}]}]}
            """);
    assertThat(config.listen()).hasToString("127.0.0.1:9000");
    assertThat(config.mongoUri()).isNull();
    assertThat(config.data()).hasToString("${PORT}/$PORT");
    assertThat(config.tokens().get(0).secret()).isEqualTo("a\"b,#}'${PORT}\\$1");
    assertThatThrownBy(() -> parse("data: ${UNSET}\nmongo: ${EMPTY}"))
        .hasMessageContainingAll("UNSET is unset", "EMPTY is unset");
    assertThatThrownBy(() -> parse("node: {id: n${UNSET}, number: ${UNSET}}"))
        .message()
        .containsOnlyOnce("UNSET is unset");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "u:XX@XX@db/wx",
        "u:XX/XX?XX:XX@XX@db/wx",
        "me@example.org:XX@db/wx",
        "u:XX?password=XX@db/wx",
        "db/wx?tlsCertificateKeyFilePassword=XX&XX&tls=true",
        "u:XX@db/wx?proxyPassword=XX@XX",
        "db/wx?authMechanismProperties=AWS_SESSION_TOKEN:XX"
      })
  void no_part_of_a_password_is_shown(String uri) throws Exception {
    assertThat(EffectiveConfig.render(parse("mongo: mongodb://" + uri)))
        .contains("***")
        .doesNotContain("XX");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rights: [put], networks: []",
        "rights: [put], networks: ",
        "rights: [put], networks: a",
        "rights: [admin], networks: [a]"
      })
  void a_network_list_that_would_not_limit_is_an_error(String keys) {
    assertThatThrownBy(() -> parse(TOKEN.formatted(keys)))
        .hasMessageContaining("security.tokens[0].networks");
  }

  @Test
  void anonymous_callers_can_only_read() throws Exception {
    assertThat(parse("listen: 0.0.0.0:80\nsecurity: {anonymous: [read]}").isOpen()).isFalse();
    assertThatThrownBy(() -> parse("security: {anonymous: [read, put]}"))
        .hasMessageContaining("security.anonymous[1]");
  }

  @Test
  void a_reload_reports_what_needs_a_restart_and_never_exposes_data() throws Exception {
    NodeConfig running = parse(READER);
    String reloadable = TOKEN.formatted("rights: [put]") + "log: {level: debug}\n";
    assertThat(Reconfiguration.of(running, parse(reloadable + "retention: 9d"), false))
        .isEqualTo(new Reconfiguration(parse(reloadable), List.of("retention")));
    assertThatThrownBy(() -> Reconfiguration.of(running, parse(""), false))
        .hasMessageContaining("everyone all rights");
    assertThatThrownBy(() ->
            Reconfiguration.of(
                running,
                parse("security: {anonymous: [read]}\nfederation: {policies: {a: private}}"),
                false))
        .hasMessageContaining("federation.policies");
  }

  @Test
  void a_reload_fails_rather_than_leave_a_policy_unapplied() {
    assertThatThrownBy(() ->
            Reconfiguration.of(
                parse(READER), parse(READER + "federation: {policies: {a: private}}"), false))
        .hasMessageContaining("federation.policies has changed");
  }

  @Test
  void a_reload_may_drop_all_tokens_once_an_administrator_has_a_stored_one() throws Exception {
    assertThat(Reconfiguration.of(parse(READER), parse(""), true).effective().tokens()).isEmpty();
  }

  @Test
  void a_default_policy_is_refused_with_the_alternative() {
    assertThatThrownBy(() -> parse("federation: {policies: {'*': private}}"))
        .hasMessageContaining("peer separate");
  }
}
