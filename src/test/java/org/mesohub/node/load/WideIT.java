package org.mesohub.node.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.NodeProcess;

/** Wide files through the CLI and a node with 512 MB of heap that exits when it runs out. */
@Tag("long")
class WideIT {
  private static final String DAY = "2024-01-01T";

  @TempDir Path folder;

  private record Ran(int exit, String out, String err) {}

  @Test
  @Tag("thorough")
  void too_many_columns_are_rejected_once_and_wide_files_are_read_back() throws Exception {
    putAndRead(2, 10_000, 20);
  }

  @Test
  @Tag("slow")
  void several_large_wide_files_at_once_are_read_back() throws Exception {
    putAndRead(4, 100_000, 1_000);
  }

  private void putAndRead(int denseFiles, int denseRows, int rowsPerStation) throws Exception {
    var put = new ArrayList<>(List.of("put", "--parallel", "8"));
    for (int file = 0; file < denseFiles; file++) {
      put.add(dense("D" + file, denseRows).toString());
    }
    put.add(synoptic(900, rowsPerStation).toString());
    try (var node = new NodeProcess(folder.resolve("node"), "", "-XX:+ExitOnOutOfMemoryError")) {
      Ran rejected = run(node, "put", synoptic(10_000, 1).toString());
      assertThat(rejected.exit).as(rejected.err).isEqualTo(4);
      assertThat(rejected.err).contains("limit is 4,096").doesNotContain("trying again");

      succeed(node, put.toArray(String[]::new));
      succeed(node, "compact");

      Path out = folder.resolve("out");
      String variables =
          IntStream.range(0, 500).mapToObj(c -> "c" + c).collect(Collectors.joining(","));
      for (int file = 0; file < denseFiles; file++) {
        succeed(node, "get", "-n", "D" + file, "-v", variables, "-f", "csv", "-o", out.toString());
        assertThat(Files.mismatch(out, folder.resolve("D" + file + ".csv"))).isEqualTo(-1);
      }
      String latest = succeed(node, "latest", "-n", "1", "-f", "csv");
      assertThat(latest.lines().skip(1).map(line -> line.replaceAll(",+", " ").strip()))
          .containsExactlyInAnyOrderElementsOf(
              IntStream.range(0, 900)
                  .mapToObj(s ->
                      "1 S" + s + " " + time(rowsPerStation - 1) + " " + (s + rowsPerStation - 1))
                  .toList());
      assertThat(node.isAlive()).isTrue();
    }
  }

  /** 500 columns with a value in every row, in key order. */
  private Path dense(String network, int rows) throws IOException {
    var random = new Random(network.hashCode());
    Path file = folder.resolve(network + ".csv");
    try (Writer out = Files.newBufferedWriter(file)) {
      out.write(
          IntStream.range(0, 500)
              .mapToObj(c -> ",c" + c + "[K]")
              .collect(Collectors.joining("", "network,station,time", "\n")));
      for (int row = 0; row < rows; row++) {
        var line =
            new StringBuilder("%s,S%03d,%s".formatted(network, row / 1_000, time(row % 1_000)));
        for (int c = 0; c < 500; c++) {
          line.append(',').append(random.nextInt(100));
        }
        out.append(line).append('\n');
      }
    }
    return file;
  }

  /** Stations with a variable each. */
  private Path synoptic(int stations, int rows) throws IOException {
    String times =
        IntStream.range(0, rows)
            .mapToObj(row -> '"' + time(row) + '"')
            .collect(Collectors.joining(","));
    return Files.writeString(
        folder.resolve(stations + ".json"),
        IntStream.range(0, stations)
            .mapToObj(s ->
                "{\"STID\":\"S%d\",\"MNET_ID\":\"1\",\"OBSERVATIONS\":{\"date_time\":[%s],\"v%d_set_1\":%s}}"
                    .formatted(
                        s, times, s, Arrays.toString(IntStream.range(s, s + rows).toArray())))
            .collect(Collectors.joining(",", "{\"STATION\":[", "]}")));
  }

  private static String time(int minute) {
    return DAY + "%02d:%02d:00Z".formatted(minute / 60, minute % 60);
  }

  private static String succeed(NodeProcess node, String... args) {
    Ran ran = run(node, args);
    assertThat(ran.exit).as(ran.err).isZero();
    return ran.out;
  }

  private static Ran run(NodeProcess node, String... args) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var console =
        new Console(
            new ByteArrayInputStream(new byte[0]),
            out,
            new PrintStream(err, true),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", "127.0.0.1:" + node.port()));
    return new Ran(Cli.run(args, console), out.toString(), err.toString());
  }
}
