package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.ClientPrograms;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;

/**
 * Runs the examples of docs/api/grpc.md with Python, Java, grpcurl and k6, and reads Arrow
 * responses with pyarrow.
 */
@Tag("long")
class GrpcPageIT {
  private static final Path TOOLS = Path.of("target/tools/grpc-clients/bin").toAbsolutePath();
  private static final Path GRPCURL =
      Path.of(System.getenv().getOrDefault("MESOHUB_GRPCURL", "target/tools/grpcurl/bin/grpcurl"))
          .toAbsolutePath();
  private static final int HOURS_PER_YEAR = 365 * 24;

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

      shell(command("grpc_tools", port));
      assertThat(shell("python checked.py")).contains("2 stored, 0 rejected");
      assertThat(shell(command("k6 run", port))).contains("400 out of 400", "has rows");

      clusters.stop("lab");
      assertThat(shell("! python example.py")).contains("RuntimeError: incomplete: lab");
    }
  }

  /** The reports are long enough to need several pieces of a put, and the raised message limit. */
  @Test
  void theJavaExamplePutsAFileReadsAYearAndShowsAnError() throws Exception {
    var file = new StringBuilder("network,station,time,air_temperature[Cel],raw_report[]!text");
    var expected = new ArrayList<String>();
    var random = new Random(1);
    for (int hour = 0; hour <= HOURS_PER_YEAR; hour++) {
      Instant time = Instant.parse("2018-01-01T00:00:00Z").plusSeconds(3_600L * hour);
      double value = (random.nextInt(600) - 200) / 10.0;
      String report = ("REPORT" + hour).repeat(15);
      file.append("\n1,KSLC," + time + "," + value + "," + report);
      expected.add("1/KSLC " + time + " air_temperature[Cel] " + value);
      expected.add("1/KSLC " + time + " raw_report[]!text " + report);
    }
    Files.writeString(folder.resolve("rows.csv"), file + "\n");
    try (var node = new NodeFixture(folder.resolve("node"))) {
      Files.writeString(folder.resolve("Example.java"), blocks("java", node.port()).get(0));

      shell(command("Example.java", node.port()).strip() + " >out.txt");
    }

    List<String> lines = Files.readAllLines(folder.resolve("out.txt"));
    assertThat(lines.get(0)).isEqualTo(HOURS_PER_YEAR + 1 + " stored, 0 rejected");
    assertThat(lines.subList(1, lines.size() - 1))
        .isEqualTo(expected.subList(0, 2 * HOURS_PER_YEAR));
    assertThat(lines.get(lines.size() - 1))
        .startsWith("INVALID_ARGUMENT: ")
        .contains("unknown variable 'air_temprature'; the nearest known names are air_temperature");
  }

  @Test
  void theLoadTestRefusesAnEmptyNodeAndGrpcurlListsAStation() throws Exception {
    assumeTrue(
        Files.isExecutable(TOOLS.resolve("k6")),
        "no k6: run install_grpc_clients of deploy/tools.sh");
    assumeTrue(Files.isExecutable(GRPCURL), "no grpcurl: name one in MESOHUB_GRPCURL");
    try (var node = new NodeFixture(folder.resolve("node"))) {
      Files.writeString(folder.resolve("load.js"), blocks("js", node.port()).get(0));
      assertThat(shell("! " + command("k6 run", node.port()))).contains("no station has rows");

      node.put(
          "network,station,time,TMPF\n1,KSLC,2018-03-17T00:00:00Z,41\n"
              .getBytes(StandardCharsets.UTF_8));
      assertThat(shell(command("grpcurl", node.port()).replace("grpcurl", GRPCURL.toString())))
          .contains("\"id\": \"KSLC\"");
    }
  }

  /** The block of shell commands that has a word. */
  private static String command(String word, int port) throws IOException {
    return blocks("sh", port).stream().filter(one -> one.contains(word)).findFirst().orElseThrow();
  }

  private static List<String> blocks(String language, int port) throws IOException {
    String page =
        Files.readString(Path.of("docs/api/grpc.md"))
            .replace("8080", String.valueOf(port))
            .replace(
                "/usr/share/mesohub/mesohub.jar",
                Path.of(System.getProperty("mesohub.jar", "target/mesohub.jar"))
                    .toAbsolutePath()
                    .toString())
            .replace("/usr/share/doc/mesohub", Path.of("").toAbsolutePath().toString());
    return Pattern.compile("(?s)```" + language + "\n(.*?)```")
        .matcher(page)
        .results()
        .map(block -> block.group(1))
        .toList();
  }

  private String shell(String script) throws IOException {
    String path =
        String.join(
            ":", TOOLS.toString(), System.getProperty("java.home") + "/bin", System.getenv("PATH"));
    return ClientPrograms.run(
        folder,
        "env",
        "PATH=" + path,
        "JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1",
        "sh",
        "-ec",
        script);
  }
}
