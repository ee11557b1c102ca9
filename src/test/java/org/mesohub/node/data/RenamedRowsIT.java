package org.mesohub.node.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.PutResponse;

/** The rows of a renamed station through the commands that read and remove them. */
class RenamedRowsIT {
  @TempDir Path folder;

  private static List<String> lines(NodeFixture node, String command) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    Map<String, String> environment = Map.of("MESOHUB_NODE", "127.0.0.1:" + node.port());
    var console =
        new Console(
            InputStream.nullInputStream(),
            out,
            new PrintStream(err, true, UTF_8),
            false,
            false,
            false,
            environment);
    assertThat(Cli.run(command.split(" "), console)).as("%s: %s", command, err).isZero();
    return out.toString(UTF_8).lines().toList();
  }

  private static PutResponse put(NodeFixture node, String rows) {
    return node.put(("network,station,time,TMPF,RELH\n" + rows).getBytes(UTF_8));
  }

  @Test
  void eitherIdReadsAndPurgesTheRowsOfBoth() {
    try (var node = new NodeFixture(folder)) {
      put(
          node,
          "7,OLD,2024-01-01T00:00:00Z,50,70\n7,OLD,2024-01-02T00:00:00Z,51,71\n7,M,2024-01-02T00:00:00Z,1,2\n");
      node.put("network,station,time,TMPF\n7,A,2024-01-02T00:00:00Z,52\n".getBytes(UTF_8));
      lines(node, "station rename OLD A");

      assertThat(lines(node, "get -v TMPF,RELH").stream().skip(1))
          .containsExactly(
              "7,A,2024-01-01T00:00:00Z,50,70",
              "7,A,2024-01-02T00:00:00Z,52,71",
              "7,M,2024-01-02T00:00:00Z,1,2");
      assertThat(lines(node, "get -s OLD --count")).containsExactly("2");
      assertThat(lines(node, "get -s OLD --count --where TMPF=51")).containsExactly("0");
      assertThat(lines(node, "latest -s OLD -v TMPF,RELH"))
          .endsWith("7,A,2024-01-02T00:00:00Z,52,71");

      assertThat(lines(node, "delete -s OLD --purge --dry-run"))
          .containsExactly("2 rows match, 3 stored versions would be erased");

      lines(node, "delete -s A --purge --yes");

      assertThat(lines(node, "get --history --deletions").stream().skip(1))
          .singleElement()
          .asString()
          .contains("7,M,");
      assertThat(lines(node, "get --count")).containsExactly("1");

      // A repeated value replaces that of the other id only under the current id.
      put(node, "7,A,2024-01-03T00:00:00Z,60,70\n");
      put(node, "7,OLD,2024-01-03T00:00:00Z,61,70\n");
      assertThat(put(node, "7,A,2024-01-03T00:00:00Z,60,70\n").getCorrected()).isEqualTo(1);
      assertThat(put(node, "7,A,2024-01-03T00:00:00Z,60,70\n").getUnchanged()).isEqualTo(1);
      assertThat(put(node, "7,OLD,2024-01-03T00:00:00Z,61,70\n").getWarningsList())
          .anyMatch(warning -> warning.contains("put them as 7/A"));
      assertThat(lines(node, "get -s A -v TMPF")).endsWith("7,A,2024-01-03T00:00:00Z,60");
    }
  }
}
