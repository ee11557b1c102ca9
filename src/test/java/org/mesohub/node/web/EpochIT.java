package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.NodeFixture;

/** 1970-01-01T00:00Z is a time like any other. */
class EpochIT {
  @Test
  void a_record_at_time_0_has_a_period(@TempDir Path folder) {
    String epoch = "1970-01-01T00:00:00Z";
    try (var node = new NodeFixture(folder)) {
      node.put(
          ("network,station,time,TMPF\n1,A," + epoch + ",50\n2,B,1960-01-01T00:00:00Z,50\n")
              .getBytes(StandardCharsets.UTF_8));
      var out = new ByteArrayOutputStream();
      Cli.run(
          new String[] {"stations", "--node=127.0.0.1:" + node.port()},
          new Console(
              InputStream.nullInputStream(), out, System.err, false, false, false, Map.of()));
      assertThat(out.toString(StandardCharsets.UTF_8)).contains(epoch + "," + epoch);
      assertThat(node.page("/v2/networks")).contains("\"end\":\"" + epoch, "\"end\":\"1960-01-01");
      assertThat(node.page("/erddap/tabledap/allDatasets.csv?datasetID,maxTime"))
          .contains("network_1," + epoch);
      assertThat(node.page("/erddap/tabledap/network_1.das"))
          .contains("time_coverage_end \"" + epoch);
    }
  }
}
