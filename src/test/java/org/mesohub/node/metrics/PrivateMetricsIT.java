package org.mesohub.node.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.access.Client;

/** Which networks the metrics name to whom. */
class PrivateMetricsIT {
  private static final String ROWS =
      """
      network,station,time,TMPF
      orchard,A,2018-03-17T00:00:00Z,1
      vineyard,B,2018-03-17T00:00:00Z,2
      """;

  @TempDir Path folder;

  @Test
  void theMetricsNameOnlyWhatTheirReaderMayRead() throws Exception {
    try (var node = new NodeFixture(folder.resolve("data"))) {
      node.put(ROWS.getBytes(UTF_8));
      var http = new HttpProbe(node.port());
      NodeFixture.eventually(
          "the ages", () -> assertThat(node.page("/metrics")).contains("orchard", "vineyard"));

      var nobody = new Client(node.port(), "", List.of());
      String admin = nobody.ok("token create ops --rights read,admin").strip();
      var ops = new Client(node.port(), admin, List.of());
      assertThat(scrape(http, admin)).contains("orchard", "vineyard");
      assertThat(scrape(http, ops.ok("token create farmer --rights read --network orchard")))
          .contains("orchard")
          .doesNotContain("vineyard");
      assertThat(scrape(http, ops.ok("token create logger --rights put")))
          .doesNotContain("orchard", "vineyard");
      assertThat(http.get("/metrics").expect(200).text())
          .contains("mesohub_build_info")
          .doesNotContain("orchard", "vineyard");
      ops.ok("access publish orchard");
      assertThat(http.get("/metrics").expect(200).text()).doesNotContain("vineyard");
      http.get("/metrics", "authorization", "Bearer mistyped").expect(401);
    }
  }

  private static String scrape(HttpProbe http, String token) {
    return http.get("/metrics", "authorization", "Bearer " + token.strip()).expect(200).text();
  }
}
