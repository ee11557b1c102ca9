package org.mesohub.cli.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.History;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.node.ClientPrograms;
import org.mesohub.node.DamageableNode;
import org.mesohub.node.DamageableNode.Run;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.proto.v1.Quality;
import org.mesohub.proto.v1.QueryRequest;

/** Exports of a real node, read by DuckDB and compared with {@code get}. */
class ExportIT {
  private static final String HEADING = "network,station,time,TMPF\n";
  private static final String THREE_MONTHS =
      HEADING
          + """
          1,B,2018-01-30T00:00:00Z,10.5
          1,A,2018-01-31T23:59:59Z,11
          1,B,2018-01-31T00:00:00Z,12
          1,A,2018-02-01T00:00:00Z,20
          2,A,2018-02-01T00:00:00Z,21
          1,A,2018-03-05T00:00:00Z,30
          """;
  private static final String ALL_KINDS =
      """
      network,station,time,TMPF,air_temperature[Cel],soil_temperature[K]@-0.05#1/3600s,\
      air_pressure[Pa]!float32,air_temperature_qc[]!text,wind_speed[m/s]
      1,007,1969-12-31T23:59:59.5Z,-0.00,,280.15,101325.5,"a, ""b""\",0.1
      Zürich,Üetliberg,1970-01-01T00:00:00Z,,-3.25,,,é,
      1,007,2018-03-16T00:00:00.000001Z,35.60,,,0.1,,-1.23456789012345678
      1,008,2018-03-15T00:00:00Z,,,,,,123456789012345.123
      """;

  @TempDir Path folder;
  private Path out;
  private DamageableNode node;

  @BeforeEach
  void start() {
    out = folder.resolve("out");
    node = start("data");
  }

  private DamageableNode start(String name) {
    return new DamageableNode(
        NodeFixture.config(folder.resolve(name), "lab", 0, NodeConfig.Federation.NONE));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void put(String csv) {
    assertThat(node.node.put(csv.getBytes(StandardCharsets.UTF_8)).getFirstRejectsList()).isEmpty();
  }

  private Run cli(List<Object> command, Object... options) {
    return node.cli(Stream.concat(command.stream(), Stream.of(options)).toArray());
  }

  private Run export(Object... options) {
    return cli(List.of("export", "--format", "parquet", out), options);
  }

  private void assertExport(String months, Object... options) throws SQLException {
    assertThat(export(options).expect(0).out()).contains("months: " + months);
    assertSameAsGet(options);
  }

  private void assertSameAsGet(Object... options) throws SQLException {
    Path csv = folder.resolve("get.csv");
    var get = new ArrayList<Object>(List.of("get", "-f", "csv", "-o", csv));
    if (!List.of(options).contains("--qc")) {
      get.add("--qc=keep");
    }
    cli(get, options).expect(0);
    DuckDb.assertSameRows(out, csv);
  }

  /** The identity of each file, which changes when it is replaced. */
  private Map<String, String> files() throws IOException {
    var files = new TreeMap<String, String>();
    try (Stream<Path> all = Files.walk(out)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put(
            out.relativize(file).toString(),
            Files.readAttributes(file, "fileKey,lastModifiedTime").toString());
      }
    }
    return files;
  }

  private ExportRun.Outcome run(Runnable afterStep, IntConsumer progress) throws IOException {
    var address = new HostPort("127.0.0.1", node.node.port());
    try (var client = new NodeClient(address, null, Duration.ofMinutes(1));
        var target = new ExportFolder(out, afterStep)) {
      var source =
          new ExportSource(
              client,
              QueryRequest.newBuilder()
                  .setUnits("source")
                  .setQuality(Quality.QUALITY_KEEP)
                  .build());
      return new ExportRun(source, target, false, progress).run();
    }
  }

  /** Runs an action while the first month is being read. */
  private static IntConsumer once(Runnable action) {
    var batches = new AtomicInteger();
    return rows -> {
      if (batches.getAndIncrement() == 0) {
        action.run();
      }
    };
  }

  @Test
  void everyKindOfValueIsExactInEveryUnit() throws Exception {
    put(ALL_KINDS);
    assertExport("3 written");
    assertThat(DuckDb.value("SELECT typeof(time) FROM " + DuckDb.dataSet(out)))
        .isEqualTo("TIMESTAMP WITH TIME ZONE");
    assertThat(
            DuckDb.query(
                "SELECT typeof(TMPF) a, typeof(\"wind_speed[m/s]\") b FROM " + DuckDb.dataSet(out)))
        .containsOnly(Map.of("a", "DOUBLE", "b", "DECIMAL(38,18)"));
    assertThat(
            DuckDb.value(
                "SELECT decode(value) FROM parquet_kv_metadata('%s/*/*.parquet') WHERE key = 'units_ucum:TMPF'"
                    .formatted(out)))
        .isEqualTo("[degF]");
    assertExport("0 written, 3 unchanged");
    assertExport("3 written", "--units", "metric");
    assertExport("1 written, 0 unchanged, 2 removed", "-v", "TMPF", "--from", "2018-03-16");
  }

  @Test
  void putReadsTheDataSetBack() throws Exception {
    put(ALL_KINDS);
    export().expect(0);
    node.close();
    node = start("other");
    node.cli("put", "--strict", out).expect(0);
    assertSameAsGet();
  }

  @Test
  void onlyChangedMonthsAreWritten() throws Exception {
    put(THREE_MONTHS);
    assertExport("3 written, 0 unchanged, 0 removed");
    Map<String, String> before = files();
    node.node.compact();
    assertExport("0 written, 3 unchanged, 0 removed");
    assertThat(run(() -> {}, rows -> assertThat(rows).as("rows read").isZero()).rows())
        .isEqualTo(6);

    put(HEADING + "1,A,2018-02-01T00:00:00Z,22\n");
    assertExport("1 written, 2 unchanged, 0 removed");
    for (String month : List.of("month=2018-01/data.parquet", "month=2018-03/data.parquet")) {
      assertThat(files()).containsEntry(month, before.get(month));
    }
    put(HEADING + "1,C,2018-01-02T00:00:00Z,1\n1,C,2017-12-02T00:00:00Z,1\n");
    assertExport("2 written, 2 unchanged, 0 removed");
    node.cli("delete", "--yes", "-n", "2").expect(0);
    assertExport("1 written, 3 unchanged, 0 removed");
    node.cli("delete", "--yes", "--from", "2018-03-01").expect(0);
    assertExport("0 written, 3 unchanged, 1 removed");
    assertThat(out.resolve("month=2018-03")).doesNotExist();
    put("network,station,time,RELH\n1,A,2018-02-01T00:00:00Z,50\n");
    assertExport("3 written, 0 unchanged, 0 removed");
  }

  @Test
  void changesOutsideTheSelectionWriteNothing() throws Exception {
    put(THREE_MONTHS);
    assertExport("1 written", "-n", "2");
    put(HEADING + "1,A,2018-02-01T00:00:00Z,22\n");
    assertExport("0 written, 1 unchanged", "-n", "2");
    assertExport("1 written, 0 unchanged, 1 removed", "-s", "B", "--from", "2018-01-30 12:00");
  }

  @Test
  void putsDuringTheExportAreLeftForTheNextRun() throws Exception {
    put(THREE_MONTHS);
    Path csv = folder.resolve("before.csv");
    node.cli("get", "-f", "csv", "-o", csv).expect(0);
    run(() -> {}, once(() -> put("network,station,time,TMPF,RELH\n1,A,2018-02-01T00:00Z,9,50\n")));
    DuckDb.assertSameRows(out, csv);
    assertExport("3 written");
  }

  @Test
  void withoutHistoryOnlyChangesToUnreadMonthsFail() throws Exception {
    node.close();
    node = new DamageableNode(NodeFixture.config(folder.resolve("brief"), History.NONE));
    put(THREE_MONTHS);
    assertThatThrownBy(() -> run(() -> {}, once(() -> correctAndForget("2018-02-01"))))
        .hasMessageContaining("2018-02-01 changed during the export");
    assertThat(files()).containsOnlyKeys(".mesohub-export.lock");
    assertThat(run(() -> {}, once(() -> correctAndForget("2018-03-05"))).written()).isEqualTo(3);
    assertExport("1 written, 2 unchanged");
  }

  private void correctAndForget(String day) {
    put(HEADING + "1,A," + day + "T00:00:00Z,99\n");
    node.node.compact();
    assertThat(node.node.status().getHistoryFloor()).isEqualTo(node.node.status().getCommit());
  }

  @Test
  @Tag("long")
  void anInterruptedRunLeavesOneCommitOrAnUnreadableDataSet() throws Exception {
    put(THREE_MONTHS);
    String sum = "SELECT sum(TMPF) FROM " + DuckDb.dataSet(out);
    int unreadable = 0;
    for (int step = 1; step <= 7; step++) {
      put(THREE_MONTHS);
      export().expect(0);
      put(HEADING + "1,A,2018-02-01T00:00:00Z,1020\n1,B,2018-01-31T00:00:00Z,112\n");
      node.cli("delete", "--yes", "--from", "2018-03-01").expect(0);
      var left = new AtomicInteger(step);
      Runnable halt =
          () -> {
            if (left.decrementAndGet() == 0) {
              throw new IllegalStateException("halted");
            }
          };
      assertThatThrownBy(() -> run(halt, rows -> {})).hasMessage("halted");
      if (Files.exists(out.resolve(ExportFolder.MARKER))) {
        unreadable++;
        assertThatThrownBy(() -> DuckDb.value(sum)).hasMessageContaining("export-incomplete");
        assertThat(out.resolve(ExportFolder.MANIFEST)).content().contains("\"complete\" : false");
      } else {
        assertThat(DuckDb.value(sum)).isIn("104.5", "1174.5");
      }
      Files.writeString(out.resolve(".mesohub-export.2001-01.tmp"), "left by a killed run");
      assertExport("");
      assertThat(files()).hasSize(4);
    }
    assertThat(unreadable).isEqualTo(4);
  }

  @Test
  void aLostChunkFailsTheExportAndChangesNothing() throws Exception {
    put(HEADING + "1,A,2018-04-05T00:00:00Z,30\n");
    node.node.compact();
    export().expect(0);
    Map<String, String> before = files();
    var chunks = node.putStored(DamageableNode.file("1", "S", 0, 5_000, 1));
    put(HEADING + "1,A,2018-06-05T00:00:00Z,31\n");
    node.remove(node.largest(chunks));
    node.node.restart();
    assertThat(export().expect(4).err()).contains("was not updated", "is missing");
    assertThat(files()).isEqualTo(before);
  }

  @Test
  void aFolderOfALostCommitOrAnotherHistoryIsRefused() throws Exception {
    put(THREE_MONTHS);
    node.cli("backup", folder.resolve("backup")).expect(0);
    node.cli("delete", "--yes", "-s", "1/A", "--from", "2018-02-01", "--to", "2018-02-02")
        .expect(0);
    export().expect(0);
    node.close();
    node = start("restored");
    assertThat(export().expect(4).err()).contains("exported at commit 2", "--overwrite");
    node.cli("restore", folder.resolve("backup")).expect(0);
    assertThat(export().expect(4).err()).contains("commit 2, which a restore has lost");

    node.close();
    node = start("unrelated");
    for (int i = 1; i <= 3; i++) {
      put(HEADING + "1,A,2020-01-0" + i + "T00:00:00Z,1\n");
    }
    assertThat(export().expect(4).err()).contains("another history of 2020-01-01");
    assertThat(export("--overwrite").expect(0).out()).contains("1 written, 0 unchanged, 3 removed");
    assertSameAsGet();
  }

  /** Replaces the node by one with another cluster id that is restored from a backup. */
  private void restoreAs(String cluster, String backup) {
    node.close();
    node =
        new DamageableNode(
            NodeFixture.config(folder.resolve(cluster), cluster, 0, NodeConfig.Federation.NONE));
    node.cli("restore", folder.resolve(backup)).expect(0);
  }

  /** The bytes of a new package, by file. */
  private Map<String, String> packageAsOf(long commit) throws IOException {
    Path root = Files.createTempDirectory(folder, "package");
    node.cli("export", root, "--package", "--as-of", commit).expect(0);
    var files = new TreeMap<String, String>();
    for (Path file : RecoveryRig.files(root)) {
      files.put(file.toString(), Files.readString(root.resolve(file), StandardCharsets.ISO_8859_1));
    }
    return files;
  }

  @Test
  void aCitationSurvivesRestoresAndALostCommitIsRefused() throws Exception {
    put(THREE_MONTHS);
    node.cli("flag", "-s", "1/A", "-v", "temp", "--from", "2018", "--as", "bad", "--reason", "ice")
        .expect(0);
    Map<String, String> cited = packageAsOf(2);
    assertThat(cited.get("CITATION.txt")).contains("cluster lab at commit 2");
    export().expect(0);
    node.cli("backup", folder.resolve("backup")).expect(0);
    put(HEADING + "1,A,2018-03-05T00:00:00Z,31\n");

    restoreAs("second", "backup");
    put(HEADING + "1,A,2018-03-05T00:00:00Z,32\n");
    long later = node.node.status().getCommit();
    assertThat(packageAsOf(2)).isEqualTo(cited);
    assertExport("1 written, 2 unchanged");
    Map<String, String> citedLater = packageAsOf(later);
    assertThat(citedLater.get("CITATION.txt")).contains("cluster second at commit " + later);
    node.cli("backup", folder.resolve("later")).expect(0);

    restoreAs("third", "later");
    node.node.restart();
    assertThat(packageAsOf(2)).isEqualTo(cited);
    assertThat(packageAsOf(later)).isEqualTo(citedLater);
    assertLost(3);

    restoreAs("fourth", "backup");
    put(HEADING + "1,A,2018-03-05T00:00:00Z,33\n");
    assertLost(3);
    assertLost(later);
  }

  private void assertLost(long commit) {
    for (List<Object> command :
        List.<List<Object>>of(
            List.of("export", folder.resolve("lost"), "--package"),
            List.of("export", folder.resolve("lost")),
            List.of("get"),
            List.of("latest"),
            List.of("stats", "-s", "1/A", "-v", "temp"))) {
      assertThat(cli(command, "--as-of", commit).expect(4).err())
          .contains("as of commit " + commit + ": it was lost", "restored to commit 2;");
    }
  }

  @Test
  void otherFilesAreNeverRemovedAndOwnOnesAreRepaired() throws Exception {
    put(THREE_MONTHS);
    Path january = out.resolve("month=2018-01/data.parquet");
    Files.createDirectories(january.getParent());
    Files.writeString(january, "mine");
    assertThat(export("--overwrite").expect(4).err()).contains(january + " is not part");
    assertThat(january).hasContent("mine");
    Path readme = Files.move(january, out.resolve("README"));
    assertExport("3 written");

    Files.writeString(january, "truncated");
    Files.delete(out.resolve("month=2018-02/data.parquet"));
    assertExport("2 written, 1 unchanged");
    Path hidden = Files.writeString(out.resolve("month=2018-03/.notes"), "mine");
    assertExport("0 written, 2 unchanged, 1 removed", "--to", "2018-03-01");
    assertThat(List.of(readme, hidden)).allSatisfy(file -> assertThat(file).hasContent("mine"));

    Files.writeString(out.resolve(ExportFolder.MANIFEST), "{\"format\": 1}");
    assertThat(export().expect(4).err()).contains("is damaged");
  }

  @Test
  void aLockedFolderAndWrongOptionsAreRefused() throws Exception {
    assertThat(export().expect(0).out()).contains("0 rows at commit 0");
    put(THREE_MONTHS);
    try (var held = new ExportFolder(out, () -> {})) {
      assertThat(held.inspect()).isNotNull();
      assertThat(export().expect(3).err()).contains("another export");
    }
    assertThat(export("--units", "cubits").expect(4).err()).contains("cubits");
    assertThat(export("-v", "nonsense").expect(4).err()).contains("nonsense");
    node.cli("export", "-f", "csv", out).expect(2);
    node.cli("export", out.resolve(ExportFolder.MANIFEST)).expect(2);
  }

  /** Two row groups: stations S0 to S6 are in the first, S6 to S9 in the second. */
  private void putTwoRowGroups() {
    var csv = new StringBuilder(HEADING);
    Instant start = Instant.parse("2018-05-01T00:00:00Z");
    for (int i = 0; i < 100_000; i++) {
      csv.append("1,S" + i % 10 + "," + start.plusSeconds(i / 10 * 60L) + "," + i % 10 + ".5\n");
    }
    put(csv.toString());
  }

  @Test
  @Tag("long")
  void statisticsLetDuckDbSkipRowGroups() throws Exception {
    putTwoRowGroups();
    assertExport("1 written");
    Path file = out.resolve("month=2018-05/data.parquet");
    List<Map<String, String>> chunks =
        DuckDb.query(
            "SELECT * FROM parquet_metadata('%s') WHERE path_in_schema IN ('station', 'TMPF')"
                .formatted(file));
    assertThat(chunks)
        .map(chunk -> chunk.get("stats_min_value") + " " + chunk.get("stats_max_value"))
        .containsExactly("S0 S6", "0.5 6.5", "S6 S9", "6.5 9.5");
    // With the first row group destroyed, only queries that skip it succeed.
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      int end = Integer.parseInt(chunks.get(1).get("data_page_offset"));
      channel.write(ByteBuffer.allocate(end), 4);
    }
    String count = "SELECT count(TMPF) FROM " + DuckDb.dataSet(out) + " WHERE ";
    assertThat(DuckDb.value(count + "station = 'S8'")).isEqualTo("10000");
    assertThat(DuckDb.value(count + "TMPF > 7")).isEqualTo("30000");
    assertThatThrownBy(() -> DuckDb.value(count + "station = 'S1'"))
        .isInstanceOf(SQLException.class);
  }

  @Test
  @Tag("slow")
  void sparkReadsTheSameRows() throws Exception {
    Path python =
        Path.of(
                System.getenv()
                    .getOrDefault("MESOHUB_SPARK_PYTHON", "target/tools/spark/bin/python"))
            .toAbsolutePath();
    assumeTrue(Files.isExecutable(python), "no Python with pyspark at " + python);
    put(ALL_KINDS);
    putTwoRowGroups();
    assertExport("4 written");
    Files.writeString(out.resolve(".mesohub-export.2001-01.tmp"), "left by a killed run");
    assertThat(
            ClientPrograms.run(
                folder,
                python.toString(),
                ClientPrograms.SCRIPTS.resolve("spark_export.py").toString(),
                out.toString(),
                folder.resolve("get.csv").toString(),
                ExportFolder.MARKER))
        .contains("equal: 100004 rows", "S8: 10000 rows", "incomplete: refused");
  }
}
