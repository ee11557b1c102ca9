package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.node.recovery.CommitMark;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.segment.ChunkId;

/** Data, folders and commands for the tests of recovery. */
public final class RecoveryRig {
  /** Rows of a file that is stored as chunks; a few rows travel inside the log. */
  public static final int LARGE = 25_000;

  private static final long MIDNIGHT = 1_521_158_400_000_000L;

  /** A finished command; its text is standard output, then standard error. */
  public record Ran(int code, String out, String err) {
    public String text() {
      return out + err;
    }

    public Ran succeeded() {
      assertThat(code).as(text()).isZero();
      return this;
    }
  }

  private RecoveryRig() {}

  /** Rows of one day, of stations named so and a number, with values that do not compress. */
  public static List<Row> rows(String station, int day, int count) {
    var random = new Random(station.hashCode() * 31L + day);
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      rows.add(
          new Row(
              new Key(
                  "1",
                  station + i / 1_440,
                  MIDNIGHT + day * OracleWorld.DAY + i % 1_440 * 60_000_000L),
              Map.of("TMPF", OracleWorld.decimal(random.nextInt(99_999), random.nextInt(100)))));
    }
    return rows;
  }

  public static byte[] file(List<Row> rows) {
    return OracleWorld.file(List.of("TMPF"), rows);
  }

  public static byte[] file(String station, int day, int count) {
    return file(rows(station, day, count));
  }

  /** Rows as {@link NodeFixture#rows} gives them. */
  public static List<String> text(List<Row> rows) {
    return rows.stream()
        .map(row -> "1/" + row.key().station() + "@" + row.key().time() + row.cells())
        .toList();
  }

  public static List<String> all(NodeFixture node) {
    return node.rows(QueryRequest.getDefaultInstance());
  }

  /** The current value of a metric. */
  public static double metric(NodeFixture node, String name) {
    return node.freshMetrics()
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
        .findFirst()
        .orElseThrow();
  }

  public static void awaitCheckpoint(NodeFixture node) throws InterruptedException {
    NodeFixture.eventually(
        "a checkpoint", () -> assertThat(metric(node, "mesohub_checkpoint_lag_seconds")).isZero());
  }

  /** Ends the documented window, in which a lost end of the log would go unnoticed. */
  public static void awaitMark(Path data, long commit) throws IOException {
    for (int i = 0; CommitMark.read(data).map(CommitMark::commit).orElse(0L) < commit; i++) {
      assertThat(i).as("polls of the commit mark").isLessThan(3_000);
      Blocking.pause(20);
    }
  }

  /** Writes the configuration of a data folder beside it. */
  public static Path configure(Path data, String more) throws IOException {
    return Files.writeString(
        data.resolveSibling(data.getFileName() + ".yaml"),
        "data: " + data + "\nlisten: 127.0.0.1:0\ncompaction: {enabled: false}\n" + more);
  }

  public static NodeFixture start(Path config) {
    return new NodeFixture(read(config));
  }

  private static NodeConfig read(Path config) {
    try {
      return ConfigFile.read(config);
    } catch (ConfigException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /** Why a node does not start; fails when it does. */
  static String refusal(NodeConfig config) {
    Node node;
    try {
      node = NodeFixture.await(Node.start(config));
    } catch (RuntimeException e) {
      return e.getMessage();
    }
    NodeFixture.await(node.close());
    throw new AssertionError("the node started");
  }

  public static String refusal(Path config) {
    return refusal(read(config));
  }

  public static Ran recover(Path config, String... options) {
    return run(
        Map.of(),
        Stream.concat(Stream.of("recover", "--config", config.toString()), Stream.of(options))
            .toArray(String[]::new));
  }

  public static Ran run(NodeFixture at, String... args) {
    return run(Map.of("MESOHUB_NODE", "127.0.0.1:" + at.port()), args);
  }

  private static Ran run(Map<String, String> environment, String... args) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var console =
        new Console(
            new ByteArrayInputStream(new byte[0]),
            out,
            new PrintStream(err, true, StandardCharsets.UTF_8),
            false,
            false,
            false,
            environment);
    int code = Cli.run(args, console);
    return new Ran(
        code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }

  /** The files below a folder, by their paths from there. */
  public static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).map(folder::relativize).sorted().toList();
    }
  }

  /** The one file below a folder whose name begins so. */
  public static Path only(Path folder, String prefix) throws IOException {
    List<Path> found =
        files(folder).stream().filter(f -> f.getFileName().toString().startsWith(prefix)).toList();
    assertThat(found).hasSize(1);
    return folder.resolve(found.get(0));
  }

  /** Hashes of the files that have content. */
  public static Map<Path, ChunkId> hashes(Path folder) throws IOException {
    Map<Path, ChunkId> hashes = new TreeMap<>();
    for (Path file : files(folder)) {
      if (Files.size(folder.resolve(file)) > 0) {
        hashes.put(file, ChunkId.of(Files.readAllBytes(folder.resolve(file))));
      }
    }
    return hashes;
  }

  public static Path copy(Path from, Path to) throws IOException {
    for (Path file : files(from)) {
      Files.createDirectories(to.resolve(file).getParent());
      Files.copy(from.resolve(file), to.resolve(file));
    }
    return to;
  }

  public static void remove(Path folder) {
    if (Files.notExists(folder)) {
      return;
    }
    try (Stream<Path> tree = Files.walk(folder)) {
      for (Path file : tree.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
