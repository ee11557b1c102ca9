package org.mesohub.node.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.access.Client;

/**
 * What the networks of release 0.5.0 show; {@code deploy/fixture-published.sh} makes the fixture.
 */
class DisclosureUpgradeIT {
  private static final String OPS =
      "tokens: [{principal: ops, token: ops-token, rights: [read, put, delete, curate, admin]}]";

  @TempDir Path folder;

  @BeforeEach
  void unpack() throws IOException {
    try (var zip = new ZipInputStream(getClass().getResourceAsStream("formats/published.zip"))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (entry.isDirectory()) {
          Files.createDirectories(folder.resolve(entry.getName()));
        } else {
          Files.copy(zip, folder.resolve(entry.getName()));
        }
      }
    }
  }

  private NodeFixture start(String data, String security) throws Exception {
    String yaml =
        "data: %s\nlisten: 127.0.0.1:0\ncluster: {id: lab}\nsecurity: {%s}\n"
            .formatted(folder.resolve(data), security);
    return new NodeFixture(ConfigFile.parse("lab", yaml, folder));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void unknown_columns_stay_visible_and_the_status_lists_the_rest(boolean restores)
      throws Exception {
    try (var node = start(restores ? "empty" : "data", OPS)) {
      var ops = new Client(node.port(), "ops-token");
      var visitor = new Client(node.port(), "");
      if (restores) {
        ops.ok("restore " + folder.resolve("backup"));
        ops.ok("access resume");
      }

      eventually(
          "the choices",
          () -> assertThat(visitor.ok("get --network=school")).contains("0.77", "21.37"));

      assertThat(visitor.ok("get --network=home")).contains("0.77").doesNotContain("21.37");
      eventually(
          "the choices of every network",
          () ->
              assertThat(ops.ok("status"))
                  .contains(
                      "network farm withholds from visitors and partners: indoor sensors: indoor_temperature;",
                      "network home withholds from visitors and partners: attributes: phone; notes;")
                  .doesNotContain("network school", "network vault"));
      assertThat(ops.ok("access show farm")).contains("values: air_temperature, pond");
      assertThat(ops.ok("access show vault")).contains("columns of unknown meaning: pond");
      assertThat(ops.ok("status")).contains("network home").doesNotContain("network farm");

      ops.ok("put - --network=home", "station,time,later[m]\nA,2024-07-01T00:00Z,4.44\n");
      node.restart();
      assertThat(new Client(node.port(), "").ok("get --network=home"))
          .contains("0.77")
          .doesNotContain("4.44");
    }
  }

  @Test
  void anonymous_readers_keep_the_unknown_columns_of_all_networks_and_lose_indoor_ones()
      throws Exception {
    try (var node = start("data", OPS + ", anonymous: [read]")) {
      var visitor = new Client(node.port(), "");

      eventually(
          "the choices", () -> assertThat(visitor.ok("get --network=vault")).contains("0.77"));

      assertThat(visitor.ok("get --network=vault")).doesNotContain("21.37");
      assertThat(new Client(node.port(), "ops-token").ok("status"))
          .contains("network vault withholds from visitors and partners: indoor sensors");
    }
  }
}
