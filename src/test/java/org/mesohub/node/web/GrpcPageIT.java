package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.ClientPrograms;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;

/**
 * Runs the examples of docs/api/grpc.md with Python and k6, and reads Arrow responses with pyarrow.
 */
@Tag("long")
class GrpcPageIT {
  private static final Path TOOLS = Path.of("target/tools/grpc-clients/bin").toAbsolutePath();

  @TempDir Path folder;

  @Test
  void examplesRunAndRefuseAnIncompleteResult() throws Exception {
    assumeTrue(
        Files.isExecutable(TOOLS.resolve("k6")),
        "no k6: run install_grpc_clients of deploy/tools.sh");
    try (var clusters = new Federation(folder, List.of("hub", "lab"))) {
      NodeFixture lab = clusters.start("lab", "");
      int port = clusters.start("hub", "", clusters.peer("lab")).port();
      lab.put(HttpProbe.rows(40_000));
      lab.put(
          "network,station,time,RELH,remark\n1,KSLC,2018-03-18T00:00:00Z,55.5,très tard\n"
              .getBytes(StandardCharsets.UTF_8));
      clusters.settle();
      Files.writeString(
          folder.resolve("rows.csv"),
          "network,station,time,TMPF\n1,KSLC,2018-03-17T00:00:00Z,41\n1,KSLC,2018-03-17T01:00:00Z,50\n");
      String example = String.join("\n", blocks("python", port));
      Files.writeString(folder.resolve("example.py"), example);
      Files.writeString(
          folder.resolve("checked.py"),
          example
              + Files.readString(ClientPrograms.SCRIPTS.resolve("grpc_arrow.py"))
              + "check(stub, pb, frame, rows, days, "
              + port
              + ")");
      Files.writeString(folder.resolve("load.js"), blocks("js", port).get(0));
      List<String> commands = blocks("sh", port);

      shell(commands.get(0));
      assertThat(shell("python checked.py")).contains("2 stored, 0 rejected");
      assertThat(shell(commands.get(1))).contains("200 out of 200");

      clusters.stop("lab");
      assertThat(shell("! python example.py")).contains("RuntimeError: incomplete: lab");
    }
  }

  private static List<String> blocks(String language, int port) throws IOException {
    String page =
        Files.readString(Path.of("docs/api/grpc.md"))
            .replace(":8080", ":" + port)
            .replace("/usr/share/doc/mesohub", Path.of("").toAbsolutePath().toString());
    return Pattern.compile("(?s)```" + language + "\n(.*?)```")
        .matcher(page)
        .results()
        .map(block -> block.group(1))
        .toList();
  }

  private String shell(String script) throws IOException {
    return ClientPrograms.run(
        folder, "env", "PATH=" + TOOLS + ":" + System.getenv("PATH"), "sh", "-ec", script);
  }
}
