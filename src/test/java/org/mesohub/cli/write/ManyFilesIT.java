package org.mesohub.cli.write;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.cli.FakeNode;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;

/** A put of many files, which share commits, compared with one put after the other. */
class ManyFilesIT {
  private static final int FILES = 40;
  private static final String HEADING = "station,time,air_temperature[Cel]\n";

  @TempDir static Path nodeFolder;
  private static NodeFixture node;

  @TempDir Path folder;

  private record Run(int code, String out, String err) {
    List<JsonObject> objects() {
      return out.lines().map(line -> JsonParser.parseString(line).getAsJsonObject()).toList();
    }

    List<String> field(String name) {
      return objects().stream().map(object -> String.valueOf(object.get(name))).toList();
    }
  }

  @BeforeAll
  static void startNode() {
    node = new NodeFixture(nodeFolder);
  }

  @AfterAll
  static void stopNode() {
    node.close();
  }

  private static Run run(String... args) {
    return run(new ByteArrayOutputStream(), args);
  }

  private static Run run(ByteArrayOutputStream out, String... args) {
    var err = new ByteArrayOutputStream();
    Map<String, String> environment = Map.of("MESOHUB_NODE", "127.0.0.1:" + node.port());
    var console =
        new Console(
            InputStream.nullInputStream(),
            out,
            new PrintStream(err, true),
            false,
            false,
            false,
            environment);
    int code = Cli.run(args, console);
    return new Run(
        code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }

  private Run put(String network, String... more) {
    return run(
        Stream.concat(
                Stream.of("put", "--json", "--network", network, folder.toString()),
                Stream.of(more))
            .toArray(String[]::new));
  }

  /** Every version with its source. */
  private static List<String> rows(String network) {
    Run run = run("get", "--network", network, "--history", "--format", "ndjson");
    assertThat(run.code).as(run.err).isZero();
    List<JsonObject> versions = run.objects();
    versions.forEach(row -> row.keySet().removeAll(List.of("network", "commit", "commit_time")));
    return versions.stream().map(JsonObject::toString).toList();
  }

  private static String hours(String station, int from, int count, int value) {
    var text = new StringBuilder();
    for (int hour = from; hour < from + count; hour++) {
      text.append(station)
          .append(',')
          .append(Instant.ofEpochSecond(1_600_000_000L + 3_600L * hour));
      text.append(',').append(value).append('\n');
    }
    return text.toString();
  }

  private void write(int number, String text) throws IOException {
    Files.writeString(folder.resolve("%02d.csv".formatted(number)), text);
  }

  private void writeStations() throws IOException {
    for (int i = 0; i < FILES; i++) {
      write(i, HEADING + hours("S" + i, 0, i == 7 ? 2_100 : 60, i));
    }
  }

  @Test
  void reports_and_rows_are_those_of_one_put_after_the_other() throws IOException {
    var random = new Random(56);
    for (int i = 0; i < FILES; i++) {
      String rows = hours("S" + random.nextInt(8), 30 * random.nextInt(6), 31, random.nextInt(2));
      write(
          i,
          switch (i) {
            case 9, 10, FILES - 1 -> "neither a table nor a report\n";
            case 20 -> "";
            case 25 -> HEADING + rows + "S1,yesterday,3\n";
            case 30 -> HEADING.replace("air", "soil") + rows;
            default -> HEADING + rows;
          });
    }

    Run series = put("ordered");
    Run singly = put("singly", "--parallel", "1");

    assertThat(series.code).isEqualTo(singly.code).isEqualTo(ExitCode.PARTIAL);
    assertThat(series.err).isEqualTo(singly.err).hasLineCount(4);
    for (String name :
        List.of("file", "stored", "unchanged", "corrected", "rejected", "warnings", "replayed")) {
      assertThat(series.field(name)).as(name).isEqualTo(singly.field(name));
    }
    assertThat(series.field("corrected").stream().distinct()).hasSizeGreaterThan(2);
    assertThat(rows("ordered")).isEqualTo(rows("singly")).anyMatch(row -> row.contains("25.csv"));
  }

  @Test
  void one_file_of_a_shared_commit_is_listed_and_reverted_alone() throws IOException {
    writeStations();
    Run put = put("shared");
    List<String> before = rows("shared");
    JsonObject seventh = put.objects().get(7);

    Run listed = run("commits", "--network", "shared", "--format", "ndjson");
    Run revert = run("revert", "--yes", "--put", seventh.get("putId").getAsString());

    assertThat(put.field("commit").stream().distinct()).hasSizeLessThan(FILES / 2);
    assertThat(listed.field("source"))
        .containsExactlyInAnyOrderElementsOf(
            IntStream.range(0, FILES).mapToObj("\"%02d.csv\""::formatted).toList());
    assertThat(revert.code).as(revert.err).isZero();
    assertThat(rows("shared"))
        .hasSize(60 * (FILES - 1))
        .containsExactlyElementsOf(before.stream().filter(row -> !row.contains("07.csv")).toList());
  }

  @Test
  void a_repetition_with_the_same_tokens_stores_only_what_is_missing() throws IOException {
    writeStations();
    String[] tokens = {"--client", "archive", "--sequence", "1"};
    write(12, "neither a table nor a report\n");
    List<String> ids = new ArrayList<>(put("repeated", tokens).field("putId"));
    writeStations();

    Run again = put("repeated", tokens);

    assertThat(again.code).as(again.err).isZero();
    ids.add(12, again.field("putId").get(12));
    assertThat(again.field("putId")).isEqualTo(ids);
    assertThat(again.field("replayed")).filteredOn("true"::equals).hasSize(FILES - 1);
    assertThat(rows("repeated")).filteredOn(row -> row.contains("12.csv")).hasSize(60);
  }

  @Test
  void the_printed_command_undoes_the_load_and_nothing_else() throws IOException {
    write(0, HEADING + hours("S3", 50, 20, -1));
    put("undone");
    List<String> before = rows("undone");
    writeStations();
    write(20, HEADING + hours("S3", 0, 55, 99));
    Files.writeString(
        folder.resolve("10.list.csv"), "station,name,latitude,longitude\nS3,Third,1,2\n");

    Run put = run("put", "--network", "undone", folder.toString());
    String hint = put.err.substring(put.err.indexOf("mesohub revert ") + "mesohub ".length());
    assertThat(run("stations", "--network", "undone").out).contains("Third");
    Run revert = run((hint.strip() + " --yes").split(" "));

    assertThat(revert.code).as(revert.err).isZero();
    assertThat(revert.out.lines()).hasSizeBetween(3, FILES / 2);
    assertThat(
            values(run("get", "--network", "undone", "--from", "2020-01-01", "--format", "ndjson")))
        .hasSize(before.size())
        .containsOnly(-1);
    assertThat(run("stations", "--network", "undone").out).doesNotContain("Third");
  }

  private static List<Integer> values(Run get) {
    assertThat(get.code).as(get.err).isZero();
    return get.objects().stream().map(row -> row.get("air_temperature[Cel]").getAsInt()).toList();
  }

  @Test
  void a_node_that_keeps_sources_keeps_each_stored_file(@TempDir Path data) throws IOException {
    writeStations();
    write(12, "neither a table nor a report\n");
    try (var keeping = new NodeFixture(NodeFixture.keepingSources(data))) {
      String at = "--node=127.0.0.1:" + keeping.port();

      Run put = put("kept", at);

      assertThat(put.code).as(put.err).isEqualTo(ExitCode.PARTIAL);
      assertThat(put.field("replayed")).hasSize(FILES - 1).doesNotContain("true");
      Run listed = run("commits", "--network", "kept", "--format", "ndjson", at);
      assertThat(listed.objects()).hasSize(FILES - 1);
      for (JsonObject line : listed.objects()) {
        String source = line.get("source").getAsString();
        assertThat(run("get", "--object", source, at).out)
            .isEqualTo(Files.readString(folder.resolve(Path.of(source).getFileName())));
      }
    }
  }

  @Test
  @Tag("long")
  @Tag("thorough")
  void a_series_through_a_follower_outlasts_its_leader(@TempDir Path data) throws Exception {
    List<Member> members = NodeFixture.three();
    List<NodeFixture> running =
        new ArrayList<>(
            NodeFixture.startAll(
                members,
                member ->
                    new NodeFixture(
                        NodeFixture.config(
                            data.resolve(member.id()), new Members(member.id(), members)))));
    try {
      NodeFixture leader = NodeFixture.eventually("a leader", () -> leaderOf(running));
      String at = "--node=127.0.0.1:" + running.get(running.get(0) == leader ? 1 : 0).port();
      int files = 4 * FILES;
      for (int i = 0; i < files; i++) {
        String text = HEADING + hours("S" + i % 8, 0, 60, i);
        Files.writeString(folder.resolve("%03d.csv".formatted(i)), i == 5 ? "no table\n" : text);
      }
      var out =
          new ByteArrayOutputStream() {
            @Override
            public void write(byte[] line) {
              writeBytes(line);
              if (toString(StandardCharsets.UTF_8).contains("020.csv") && running.remove(leader)) {
                leader.abandon(); // later files are under way
              }
            }
          };

      Run put = run(out, "put", "--json", "--retries=20", "--network=n", at, folder.toString());

      assertThat(running).hasSize(2);
      assertThat(put.code).as(put.err).isEqualTo(ExitCode.PARTIAL);
      assertThat(put.field("file")).hasSize(files - 1).doesNotHaveDuplicates().isSorted();
      assertThat(put.field("corrected")).filteredOn(n -> n.contains("60")).hasSize(files - 9);
      assertThat(run("commits", "--format=ndjson", at).field("putId"))
          .containsExactlyInAnyOrderElementsOf(put.field("putId"));
      assertThat(values(run("get", "--from=2020-01-01", "--format=ndjson", "--qc=keep", at)))
          .hasSize(8 * 60)
          .allMatch(value -> value >= files - 8);
    } finally {
      NodeFixture.closeAll(running);
    }
  }

  private static NodeFixture leaderOf(List<NodeFixture> nodes) {
    return nodes.stream()
        .filter(one -> one.status().getNode().equals(one.status().getLeader()))
        .findFirst()
        .orElseThrow(AssertionError::new);
  }

  @Test
  void a_node_without_the_call_gets_each_file_as_a_put() throws IOException {
    writeStations();
    try (var old = new FakeNode()) {
      Run put = put("old", "--node", old.address());

      assertThat(put.code).as(put.err).isZero();
      assertThat(old.headers).extracting(PutHeader::getSource).hasSize(FILES).isSorted();
    }
  }
}
