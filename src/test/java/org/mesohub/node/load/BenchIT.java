package org.mesohub.node.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.ObjectClient;
import org.mesohub.node.OracleWorld;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.proto.v1.ListObjectsRequest;

/** Load tests of a node, by each way to speak with it. */
@Tag("long")
class BenchIT {
  private static final long MIDNIGHT = 1_521_158_400_000_000L;
  private static final int STATIONS = 50;

  @TempDir Path folder;
  private NodeFixture node;

  @BeforeEach
  void start() {
    node = new NodeFixture(folder.resolve("node"));
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < STATIONS; i++) {
      rows.add(new Row(new Key("1", "S" + i, MIDNIGHT), Map.of("TMPF", "1.5")));
    }
    node.put(OracleWorld.file(List.of("TMPF"), rows));
  }

  @AfterEach
  void close() {
    node.close();
  }

  /** Runs 100 requests; gives what is told of them. */
  private String bench(int code, String... more) {
    var args = new ArrayList<>(List.of("bench", "--rate", "50", "--duration", "2s"));
    args.addAll(List.of("--warmup", "0s", "--put-rows", "10"));
    args.addAll(List.of(more));
    var out = new ByteArrayOutputStream();
    var console =
        new Console(
            new ByteArrayInputStream(new byte[0]),
            out,
            new PrintStream(out, true),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", "127.0.0.1:" + node.port()));
    assertThat(Cli.run(args.toArray(String[]::new), console)).as(out.toString()).isEqualTo(code);
    return out.toString();
  }

  @Test
  void rowsArePutAndRead() {
    String mix = "put=1,station=1,hour=1,day=1,range=1,latest=1,ping=1";
    assertThat(bench(0, "--mix", mix))
        .contains("100 done", "0 failed", "station", "latest")
        .doesNotContain("no rows");
    long stored = node.status().getRows() - STATIONS;
    assertThat(stored).isPositive().isEqualTo(stored / 10 * 10);
    String log = folder.resolve("hot.hlog").toString();
    assertThat(bench(0, "--scenario", "hot", "--hdr", log)).contains("100 done");
    assertThat(bench(0, "--scenario", "hot", "--compare", log)).contains("100 → 100");
    assertThat(node.status().getCache().getHits()).isPositive();
  }

  @Test
  void objectsArePutAndRead() {
    String[] objects = {"--scenario", "objects", "--object-size", "300KiB"};
    assertThat(bench(2, objects)).contains("no objects to read", "upload=1");
    assertThat(bench(0, "--mix", "upload=1", "--object-size", "2KiB")).contains("100 done");
    assertThat(bench(0, objects)).contains("100 done", "MB/s read", "download", "upload");
    assertThat(new ObjectClient(node).list(ListObjectsRequest.newBuilder()).size())
        .isGreaterThan(100);
  }

  @Test
  void aProgramThatSpeaksTheContractIsMeasuredByIt() {
    String mix = "put=1,station=1,hour=1,day=1,range=1,latest=1,ping=1";
    assertThat(bench(0, "--contract", "--mix", mix)).contains("100 done", "0 failed", "range");
    assertThat(node.status().getRows()).isGreaterThan(STATIONS);
    assertThat(bench(2, "--contract", "--scenario", "objects"))
        .contains("does not support uploads or downloads of objects");
  }
}
