package org.mesohub.api.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MqttConfigTest {
  @TempDir Path folder;

  private NodeConfig parse(String yaml) throws ConfigException {
    return ConfigFile.parse("node.yaml", yaml, folder);
  }

  @Test
  void the_rendered_settings_read_back_without_the_password() throws Exception {
    Files.writeString(folder.resolve("secret"), "hunter2 x\n");
    Files.writeString(folder.resolve("t.map"), "air_temperature[Cel] = t\n");
    String yaml =
        """
        mqtt:
          - {url: "mqtt://127.0.0.1", topic: "#", network: home, stations: [A, "B*"]}
          - url: mqtts://127.0.0.1
            user: wx@ttn
            %s
            subscriptions:
              - {topic: a/+, network: uni, qos: 0, format: tts, mapping: t.map, zone: UTC, stationLevel: 2}
              - {topic: b, network: uni, stations: {A: B}}
        """;
    NodeConfig config = parse(yaml.formatted("passwordFile: secret"));
    String shown = EffectiveConfig.render(config);

    assertThat(config.mqtt().brokers())
        .extracting(MqttSettings.Broker::name)
        .containsExactly("mqtt://127.0.0.1:1883", "mqtts://wx@ttn@127.0.0.1:8883");
    assertThat(config.mqtt().brokers().get(1).password()).isEqualTo("hunter2 x");
    assertThat(shown + config).doesNotContain("hunter2");
    assertThat(parse(shown).mqtt()).isEqualTo(parse(yaml.formatted("")).mqtt());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "url: 'mqtt://u:hunter2@127.0.0.1', topic: a, network: n | mqtt[0].url",
        "url: 'mqtt://127.0.0.1', network: n | mqtt[0].topic",
        "url: 'mqtt://127.0.0.1', topic: 'a/#/b', network: n | mqtt[0].topic",
        "url: 'mqtt://127.0.0.1', topic: a | mqtt[0].network",
        "@, password: hunter2 | mqtt[0].user",
        "@, user: u, passwordFile: absent | mqtt[0].passwordFile",
        "@, authority: absent.pem | mqtt[0].authority",
        "@, qos: 2 | mqtt[0].qos",
        "@, format: ttn | mqtt[0].format",
        "@, zone: Mars/Base | mqtt[0].zone",
        "@, mapping: 'air_temperature[m] = t' | mqtt[0].mapping",
        "@, stationLevel: 2 | mqtt[0].stationLevel",
        "@, stations: [] | mqtt[0].stations",
        "@}, {@ | mqtt[1].url"
      })
  void a_mistake_is_reported_at_its_key(String keys, String path) {
    String valid = "url: 'mqtt://127.0.0.1', topic: a, network: n";

    assertThatThrownBy(() -> parse("mqtt: [{" + keys.replaceAll("(?<!2)@", valid) + "}]"))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(path)
        .hasMessageNotContaining("hunter2");
  }
}
