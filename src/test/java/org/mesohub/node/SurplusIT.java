package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.await;
import static org.mesohub.node.NodeFixture.eventually;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.ScrubRequest;
import org.mesohub.proto.v1.ScrubResponse;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;

/** Three nodes, of which two are to keep each chunk. */
@Tag("long")
class SurplusIT {
  private static final long MIDNIGHT = 1_521_158_400_000_000L;
  private static final int PUTS = 10;

  /** Of a put: more bytes than go into the log. */
  private static final int ROWS = 30_000;

  @TempDir Path folder;

  @Test
  @Tag("slow")
  void copies_for_a_member_that_was_away_go_from_all_members_when_it_has_them() throws Exception {
    List<Member> members = NodeFixture.three();
    List<NodeFixture> nodes =
        NodeFixture.startAll(
            members,
            self ->
                new NodeFixture(
                    NodeFixture.config(
                        folder.resolve(self.id()), new Members(self.id(), members), 2)));
    try {
      NodeFixture away = nodes.get(2);
      away.stop();
      eventually("a put without it", () -> nodes.get(0).put(file(0)));
      for (int day = 1; day < PUTS; day++) {
        nodes.get(0).put(file(day));
      }
      long stored = scrub(nodes.get(0)).getChunks();
      assertThat(stored).as("chunks").isGreaterThanOrEqualTo(PUTS);
      away.start();

      eventually(
          "two copies of each, on other members than at first",
          () -> {
            long copies = 0;
            for (NodeFixture node : nodes) {
              copies += scrub(node).getChunks();
            }
            assertThat(copies).isEqualTo(2 * stored);
            assertThat(scrub(away).getChunks()).isPositive();
            return true;
          });
      assertThat(nodes.get(1).count(QueryRequest.newBuilder())).isEqualTo(PUTS * ROWS);
    } finally {
      NodeFixture.closeAll(nodes);
    }
  }

  /** A whole round, with what follows it. */
  private static ScrubResponse scrub(NodeFixture node) {
    ScrubResponse round = ask(node, true);
    while (round.getRunning()) {
      round = ask(node, false);
    }
    return round;
  }

  private static ScrubResponse ask(NodeFixture node, boolean start) {
    var request = ScrubRequest.newBuilder().setStart(start).build();
    return await(node.call(ObservationServiceGrpcClient.Scrub, List.of(request))).get(0);
  }

  private static byte[] file(int day) {
    var random = new Random(day);
    List<Row> rows = new ArrayList<>();
    for (int station = 0; station < ROWS; station++) {
      String value = OracleWorld.decimal(random.nextInt(1_000_000), random.nextInt(100));
      var key = new Key("1", "S" + station, MIDNIGHT + day * 86_400_000_000L);
      rows.add(new Row(key, Map.of("TMPF", value)));
    }
    return OracleWorld.file(List.of("TMPF"), rows);
  }
}
