package org.mesohub.node.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;

/** A column that is stored under its own heading has the same name in {@code get} and in stats. */
class StatsHeadingsIT {
  @TempDir Path folder;

  @Test
  void own_headings_are_found_even_if_the_dictionary_has_the_same_name() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("own.csv"),
            """
            network,station,time,flow_mm[],temperature[],air_temperature[Cel]
            x,A,2024-01-01T01:00Z,1,1,
            x,A,2024-01-01T02:00Z,3,3,
            x,B,2024-01-01T02:00Z,,,7
            """);
    try (var node = new NodeFixture(folder.resolve("node"))) {
      RecoveryRig.run(node, "put", file.toString()).succeeded();
      for (String name : List.of("flow_mm", "temperature")) {
        assertThat(RecoveryRig.run(node, "get", "-v", name).succeeded().out())
            .contains("time," + name + "[]\n");
        assertThat(RecoveryRig.run(node, "stats", "-v", name, "-s", "A").succeeded().out())
            .contains("x,A,2024-01-01," + name + ",,1.0,3.0,2.0,")
            .hasLineCount(2);
      }
      assertThat(RecoveryRig.run(node, "stats", "-v", "temperature", "-n", "x").succeeded().out())
          .contains("x,B,2024-01-01,air_temperature,")
          .hasLineCount(3);
    }
  }
}
