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

class ForwardedEdrIT {
  @Test
  void anotherStationsOwnColumnDoesNotFailAQueryOfAllParameters(@TempDir Path folder)
      throws Exception {
    try (var clusters = new Federation(folder, List.of("a", "b"))) {
      NodeFixture owner = clusters.start("a", "");
      String heading = "network,station,latitude,longitude,time,";
      owner.put(
          (heading + "air_temperature[Cel]\nn,X,46,7,2024-01-01T00:00:00Z,13.5\n").getBytes(UTF_8));
      owner.put((heading + "panel[V]\nn,Y,47,8,2024-02-01T00:00:00Z,3\n").getBytes(UTF_8));
      var peer = new HttpProbe(clusters.start("b", "", clusters.peer("a")).port());
      clusters.settle();

      assertThat(
              peer.get(
                      "/edr/collections/insitu-observations/locations/n:X?datetime=2024-01-01T00:00:00Z")
                  .expect(200)
                  .text())
          .contains("13.5");
    }
  }
}
