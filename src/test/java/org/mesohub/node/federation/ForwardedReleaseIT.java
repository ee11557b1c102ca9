package org.mesohub.node.federation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.DeleteRequest;

/** A cluster releases its snapshot when it has answered a peer. */
class ForwardedReleaseIT {
  private static final String ROWS =
      """
      network,station,time,air_temperature[Cel]
      n,X,2024-01-01T00:00:00Z,10
      n,X,2024-01-01T01:00:00Z,13
      """;

  @Test
  void aPurgeCompletesAfterForwardedStatistics(@TempDir Path folder) throws Exception {
    try (var clusters = new Federation(folder, List.of("a", "b"))) {
      NodeFixture owner = clusters.start("a", "");
      owner.put(ROWS.getBytes(UTF_8));
      owner.compact();
      var peer = new HttpProbe(clusters.start("b", "", clusters.peer("a")).port());
      clusters.settle();

      assertThat(peer.get("/stats.csv?station=X&var=air_temperature").expect(200).text())
          .contains(",11.5");

      var purge = DeleteRequest.newBuilder();
      purge.getPurgeBuilder().addNetworks("n").setFromUs(0).setToUs(1_800_000_000_000_000L);
      assertThat(owner.delete(purge.build()).getDeleted()).isEqualTo(2);
    }
  }
}
