package org.mesohub.node.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.DeleteRequest;
import org.mesohub.proto.v1.Selection;

class FreshnessIT {
  private static final long SECOND = 1_000_000;
  private static final long NOON = Instant.parse("2024-05-01T12:00:00Z").getEpochSecond() * SECOND;
  private static final Pattern AGE =
      Pattern.compile("mesohub_newest_observation_age_seconds\\{network=\"(.*)\"} (.*)");

  @Test
  void agesFollowPutsRestartsDeletionsAndTheClock(@TempDir Path data) throws Exception {
    var clock = new AtomicLong(NOON);
    try (var node = new NodeFixture(NodeFixture.config(data), clock::get)) {
      byte[] file =
          """
          network,station,time,temp_c
          UT,OLD,2024-04-30T12:00Z,1
          UT,NEW,2024-05-01T11:59Z,1
          UT,AHEAD,2024-05-01T18:00Z,1
          ID,A,2024-05-01T11:00Z,1
          """
              .getBytes(UTF_8);
      assertThat(node.put(file).getStored()).isEqualTo(4);
      expect(node, Map.of("UT", 60.0, "ID", 3_600.0));

      node.compact();
      clock.addAndGet(10 * SECOND);
      node.restart();
      expect(node, Map.of("UT", 70.0, "ID", 3_610.0));

      delete(node, Selection.newBuilder().addStations("NEW"));
      delete(node, Selection.newBuilder().addNetworks("ID"));
      expect(node, Map.of("UT", 86_410.0));
    }
  }

  private static void delete(NodeFixture node, Selection.Builder rows) {
    node.delete(DeleteRequest.newBuilder().setSelection(rows.setFromUs(1).setToUs(NOON)).build());
  }

  private static void expect(NodeFixture node, Map<String, Double> ages) throws Exception {
    eventually("ages", () -> assertThat(ages(node)).isEqualTo(ages));
  }

  static Map<String, Double> ages(NodeFixture node) {
    return AGE.matcher(node.page("/metrics"))
        .results()
        .collect(Collectors.toMap(line -> line.group(1), line -> Double.valueOf(line.group(2))));
  }
}
