package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.node.NodeFixture.eventually;

import java.io.RandomAccessFile;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;

class FullNodeIT {
  @TempDir Path folder;

  @Test
  void a_full_node_is_ready_and_writes_nothing_to_its_log_for_that() throws Exception {
    var config =
        ConfigFile.parse(
            "node.yaml",
            "{data: %s, listen: '127.0.0.1:0', capacity: 64 MiB}".formatted(folder),
            folder);
    try (var node = new NodeFixture(config)) {
      Path ballast = folder.resolve("ballast");
      try (var file = new RandomAccessFile(ballast.toFile(), "rw")) {
        file.setLength(64 << 20);
      }
      // The node caches its free space for a moment, so the first of these may be stored.
      eventually(
          "a refusal",
          () ->
              assertThatThrownBy(() -> node.put(row("EARLY")))
                  .hasMessageContaining("of its capacity of"));

      var http = new HttpProbe(node.port());
      var line = HttpRequest.BodyPublishers.ofString("m,station=A x=1");
      http.send(http.request("/write?db=wx").POST(line)).expect(503);
      http.send(http.request("/api/v2/write?bucket=wx").POST(line)).expect(429);

      long written = node.status().getCommitIndex();
      assertThat(ready(node)).isEqualTo(200);
      assertThat(node.status().getCommitIndex()).isEqualTo(written);

      Files.delete(ballast);
      assertThat(eventually("a put", () -> node.put(row("LATE"))).getStored()).isOne();
    }
  }

  private static byte[] row(String station) {
    var key = new Key("1", station, 1_521_158_400_000_000L);
    return OracleWorld.file(List.of("TMPF"), List.of(new Row(key, Map.of("TMPF", "50.00"))));
  }

  private static int ready(NodeFixture node) throws Exception {
    var uri = URI.create("http://127.0.0.1:" + node.port() + "/health/ready");
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding())
        .statusCode();
  }
}
