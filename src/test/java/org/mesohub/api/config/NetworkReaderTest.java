package org.mesohub.api.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.observation.station.NetworkDescription;

class NetworkReaderTest {
  private static NodeConfig parse(String yaml) throws ConfigException {
    return ConfigFile.parse("test", yaml, Path.of(""));
  }

  @Test
  void a_network_has_one_licence_wherever_it_is_written() throws Exception {
    NodeConfig config =
        parse(
            """
            networks:
              licences: {a: CC0-1.0, c: MIT}
              descriptions:
                - {network: a, title: "Roof:", doi: "https://doi.org/10.1234/a"}
                - network: b
                  licence: CC-BY-4.0
                  citation: |
                    Two
                    lines.
            """);

    assertThat(config.networks().licences())
        .isEqualTo(Map.of("a", "CC0-1.0", "b", "CC-BY-4.0", "c", "MIT"));
    assertThat(config.networks().descriptions())
        .isEqualTo(
            Map.of(
                "a", new NetworkDescription("Roof:", "", "", "CC0-1.0", "", "10.1234/a"),
                "b", new NetworkDescription("", "", "", "CC-BY-4.0", "Two lines.", ""),
                "c", NetworkDescription.NONE.withLicence("MIT")));
    assertThat(parse(EffectiveConfig.render(config)).networks()).isEqualTo(config.networks());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          descriptions: [{title: T}]                                    | expected the id of the network
          descriptions: [{network: a}, {network: a}]                    | described twice
          descriptions: [{network: a, doi: zenodo}]                     | a DOI such as
          descriptions: [{network: a, license: MIT}]                    | did you mean licence?
          aliases: {a: b}, descriptions: [{network: a}]                 | an alias
          licences: {a: MIT}, descriptions: [{network: a, licence: ISC}] | keep one of them
          """)
  void a_wrong_description_is_refused(String keys, String message) {
    assertThatThrownBy(() -> parse("networks: {" + keys + "}")).hasMessageContaining(message);
  }
}
