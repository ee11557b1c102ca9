package org.mesohub.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.HttpProbe.Reply;
import org.mesohub.node.NodeFixture;

/** Statistics of a cluster whose peer is down. */
class StatisticsPeersIT {
  private static final String STATS = "/stats.csv?var=air_temperature";

  @Test
  void onlyLocalStatisticsHaveAnETag(@TempDir Path folder) throws Exception {
    try (var clusters = new Federation(folder, List.of("a", "b"))) {
      NodeFixture node = clusters.start("a", "", clusters.peer("b"));
      node.put("network,station,time,TMPF\n1,HERE,2018-03-16T22:00:00Z,50\n".getBytes(UTF_8));
      // HTTP/2, because the JDK cannot read the trailers of HTTP/1.1.
      var http = new HttpProbe(node.port(), HttpClient.newHttpClient());

      String tag = http.get(STATS + "&scope=local").expect(200).header("etag");
      http.get(STATS + "&scope=local", "if-none-match", tag).expect(304);
      assertThat(http.get(STATS, "if-none-match", tag).expect(503).text())
          .contains("&partial=allow");
      Reply partial = http.get(STATS + "&partial=allow", "if-none-match", tag).expect(200);
      assertThat(partial.header("etag")).isEmpty();
      assertThat(partial.header(Completeness.HEADER)).startsWith("b: ");
    }
  }
}
