package org.mesohub.api.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertReaderTest {
  @TempDir Path folder;

  private NodeConfig parse(String yaml) throws ConfigException {
    return ConfigFile.parse("node.yaml", yaml, folder);
  }

  @Test
  void rules_and_the_server_are_read_and_shown_without_secrets() throws Exception {
    Files.writeString(folder.resolve("password"), "SECRET word\n");
    NodeConfig config =
        parse(
            """
            alerts:
              - {name: frost, when: "air_temperature < 0 Cel", webhook: "https://u:SECRET@chat.example.org/SECRET?SECRET"}
              - {name: outage, when: silent, for: 2h, networks: [uni], mail: [ops@example.org]}
            mail: {host: smtp.example.org, from: wx@example.org, user: wx, passwordFile: password}
            """);

    assertThat(config.alerts().mail().password()).isEqualTo("SECRET word");
    assertThat(config.alerts().toString()).doesNotContain("SECRET");
    assertThat(EffectiveConfig.render(config))
        .doesNotContain("SECRET")
        .contains("at chat.example.org;", "for: 2h", "port: 587", "tls: starttls");
    var change = Reconfiguration.of(ConfigFile.defaults(), config, false);
    assertThat(change.effective().alerts()).isEqualTo(config.alerts());
    assertThat(change.needRestart()).doesNotContain("alerts", "mail");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          temp < 0                        | temp < 0 Cel                    | 1
          TMPF <= 32                      | TMPF <= 32 [degF]               | 1.8
          air_temperature < 273 K         | air_temperature < 273 K         | 1
          surface_air_pressure < 990 mbar | surface_air_pressure < 990 mbar | 2
          eastward_wind > 20              | eastward_wind > 20 m/s          | 5
          'snow stake' > 8                | 'snow stake' > 8                | 2
          wind_speed > 0                  | wind_speed > 0 m/s              |
          present_weather_text = RA       | present_weather_text = RA       |
          """)
  void a_condition_states_its_unit_and_has_a_margin(String text, String when, String margin)
      throws Exception {
    var rule =
        parse("alerts: [{name: a, webhook: 'http://h', when: \"" + text + "\"}]")
            .alerts()
            .rules()
            .get(0);

    assertThat(rule.when()).isEqualTo(when);
    assertThat(rule.margin() == null ? null : rule.margin().toPlainString()).isEqualTo(margin);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          name: b, webhook: 'http://h', when: air_temprature < 0     | nearest known names are air_temperature
          name: b, webhook: 'http://h', when: temp < 0 m/s           | cannot be converted
          name: b, webhook: 'http://h', when: silnet                 | or silent, suspect or undelivered
          name: b, webhook: 'http://h'                               | when: absent
          name: a, webhook: 'http://h', when: silent                 | 'a' is used twice
          name: b, when: silent                                      | has no destination
          name: b, when: silent, webhook: 'ftp://h/SECRET'           | a value that is not shown
          name: b, webhook: 'http://h', when: silent, margin: 1      | only to a condition
          name: b, webhook: 'http://h', when: silent, networks: []   | names none
          name: b, webhook: 'http://h', when: silent, network: [uni] | did you mean networks
          """)
  void a_wrong_rule_is_reported_with_its_line(String keys, String message) {
    assertThatThrownBy(() ->
            parse("alerts:\n- {name: a, when: suspect, webhook: 'http://h'}\n- {" + keys + "}"))
        .isInstanceOfSatisfying(
            ConfigException.class,
            e -> assertThat(e.problems()).extracting(ConfigProblem::line).containsExactly(3))
        .hasMessageContaining(message)
        .hasMessageNotContaining("SECRET");
  }

  @Test
  void recipients_without_a_mail_server_are_a_warning() throws Exception {
    String rule = "alerts: [{name: outage, when: silent, mail: [ops@example.org]}]\n";

    assertThat(parse(rule).alerts().warnings().get(0))
        .startsWith("alert outage: there is no mail server");
    assertThat(parse(rule + "mail: {host: h, from: a@b}").alerts().warnings()).isEmpty();
  }

  @Test
  void a_mail_server_has_no_default_host_and_gets_no_password_in_clear() {
    assertThatThrownBy(() -> parse("mail: {from: a@b}")).hasMessageContaining("mail.host: absent");
    assertThatThrownBy(() -> parse("mail: {host: h, from: a@b, tls: none, user: u, password: p}"))
        .hasMessageContaining("unencrypted");
  }
}
