package org.mesohub.api.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SenderConfigTest {
  @TempDir Path folder;

  private NodeConfig parse(int port, String second) throws ConfigException {
    return ConfigFile.parse(
        "test",
        "senders: {listen: '127.0.0.1:%s', stations: [{network: n, station: A, key: XX345678}, {%s}]}"
            .formatted(port, second),
        folder,
        Map.of());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          network: n, station: B, key: XX345678 | already the key of n/A
          network: n, station: B, key: XX3 | 8 to 128
          network: n, station: B, key: XX34&5678 | other than &
          network: n, station: B | exactly one of key and keyFile
          network: n, station: B, keyFile: XX345679 | cannot be read
          network: n, station: B, key:XX345679 | senders.stations[1].key: expected a space after the colon
          network: n, station: B key XX345679 | senders.stations[1].station: a value that is not shown
          network: n, station: B, key: *XX345679 | undefined alias
          network: n, station: B, key: XX345679}, XX345670, { | expected keys with values
          station: B, key: XX3456789 | senders.stations[1].network
          """)
  void errors_never_show_a_key(String entry, String message) {
    assertThatThrownBy(() -> parse(1, entry)).message().contains(message).doesNotContain("XX");
  }

  @Test
  void keys_and_address_are_reloaded_and_keys_never_rendered() throws Exception {
    Files.writeString(folder.resolve("b.key"), "XXfromfile\n");
    NodeConfig running = parse(1, "network: n, station: B, key: XXoldkey");
    String entry = "network: n, station: B, keyFile: b.key";

    Reconfiguration change = Reconfiguration.of(running, parse(1, entry), false);

    assertThat(change.effective().senders().consoles().get(1).key()).isEqualTo("XXfromfile");
    assertThat(change.needRestart()).isEmpty();
    assertThat(EffectiveConfig.render(running) + running)
        .contains("station: B")
        .doesNotContain("XX");
    assertThat(Reconfiguration.of(running, parse(2, entry), false).needRestart()).isEmpty();
  }
}
