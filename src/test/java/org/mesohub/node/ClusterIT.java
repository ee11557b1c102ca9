package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import io.vertx.core.json.JsonObject;
import io.vertx.grpc.common.GrpcStatus;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.node.host.SystemClock;
import org.mesohub.proto.v1.ObjectServiceGrpcClient;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.proto.v1.StatusResponse;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;

/** Three whole nodes in this process: one store, whichever node is asked. */
@Tag("smoke")
class ClusterIT {
  private static final long TEN_OCLOCK = 1_521_194_400_000_000L;
  private static final long MINUTE = 60_000_000L;

  @TempDir Path folder;

  private final List<Member> members = new ArrayList<>();
  private final List<NodeFixture> nodes = new ArrayList<>();
  private final List<NodeFixture> running = new ArrayList<>();
  private final Map<String, ChunkStore> stores = new ConcurrentHashMap<>();
  private long clockStepMicros;

  private void start() throws IOException {
    members.addAll(NodeFixture.three());
    nodes.addAll(NodeFixture.startAll(members, this::node));
    running.addAll(nodes);
  }

  private NodeFixture node(Member member) {
    long offsetMicros = (member.number() - 2) * clockStepMicros;
    LongSupplier clock = () -> SystemClock.micros() + offsetMicros;
    return new NodeFixture(
        NodeFixture.config(folder.resolve(member.id()), new Members(member.id(), members)),
        new NodeEnvironment(
                clock,
                store -> stores.compute(member.id(), (id, before) -> store),
                UnaryOperator.identity())
            .withSteadyClock(() -> clock.getAsLong() * 1_000));
  }

  private Set<ChunkId> storedChunks() {
    return stores.values().stream()
        .flatMap(store -> NodeFixture.await(store.list(null, 1_000)).stream())
        .collect(Collectors.toSet());
  }

  @AfterEach
  void close() {
    NodeFixture.closeAll(running);
  }

  private NodeFixture leader() throws InterruptedException {
    return eventually("somebody leads", this::leading);
  }

  /** The node that leads now; an assertion fails if none does. */
  private NodeFixture leading() {
    return running.stream()
        .filter(node -> {
          StatusResponse status = node.status();
          return status.getNode().equals(status.getLeader());
        })
        .findFirst()
        .orElseThrow(AssertionError::new);
  }

  private NodeFixture follower() throws InterruptedException {
    NodeFixture leader = leader();
    return running.stream().filter(node -> node != leader).findFirst().orElseThrow();
  }

  @Test
  @Tag("long")
  void records_and_rules_pass_through_a_follower_and_outlast_the_leader() throws Exception {
    start();
    NodeFixture first = leader();
    var follower = new StationCalls(follower());
    follower.node().put(file("A", 3, "50"));
    long flag = follower.edit(StationCalls.flag("1/A", "BAD")).getCommit();
    long list = follower.list("long.csv", StationCalls.longList("1", "Old")).getCommit();
    follower.edit("station: 'S7' from_us: 5 describe {name: 'New'}");
    List<StationEdit> edits = follower.edits("");

    running.remove(first);
    first.close();

    var other = new StationCalls(follower());
    assertThat(eventually("a new leader", () -> other.edits(""))).isEqualTo(edits);
    assertThat(other.names("S7")).containsExactly("Old", "New");
    assertThat(other.revert("commit: " + flag).getEdits()).isOne();
    other.revert("commit: " + list);
    assertThat(other.edits("")).containsExactly(edits.get(edits.size() - 1));
  }

  private static byte[] file(String station, int rows, String value) {
    List<Row> all = new ArrayList<>();
    for (int i = 0; i < rows; i++) {
      all.add(new Row(new Key("1", station, TEN_OCLOCK + i * MINUTE), Map.of("TMPF", value)));
    }
    return OracleWorld.file(List.of("TMPF"), all);
  }

  /** Puts until the cluster says that it has it; the token makes that one put. */
  private PutResponse put(NodeFixture node, byte[] file, long sequence)
      throws InterruptedException {
    return eventually("a put", () -> node.put(file, sequence));
  }

  private static QueryRequest everything() {
    return QueryRequest.getDefaultInstance();
  }

  /** All rows. On a busy machine an election may refuse a read at any time. */
  private List<String> rows() throws InterruptedException {
    NodeFixture leader = leader();
    return eventually("a read", () -> leader.rows(everything()));
  }

  private void allAnswer(List<String> rows) throws InterruptedException {
    for (NodeFixture node : running) {
      assertThat(eventually("an answer", () -> node.rows(everything()))).isEqualTo(rows);
    }
  }

  @Test
  @Tag("slow")
  void a_copy_goes_through_a_node_that_does_not_lead_and_every_node_answers_as_the_copied_one()
      throws Exception {
    start();
    NodeFixture follower = follower();
    try (var alone = new NodeFixture(folder.resolve("alone"))) {
      // Large enough for chunks: small puts travel in the log.
      var random = new Random(13);
      for (int i = 0; i < 4; i++) {
        alone.put(noise("S" + i % 2, random), i + 1);
      }
      byte[] small = file("S1", 10, "3.5");
      alone.put(small, 9);
      String folderName = folder.resolve("copy").toString();
      String fromFollower = folder.resolve("second").toString();
      run(alone, "backup", folderName);
      run(follower, "restore", folderName);
      run(follower, "backup", fromFollower);

      String history = run(alone, "get", "--history");
      for (NodeFixture node : nodes) {
        assertThat(run(node, "get", "--history")).isEqualTo(history);
      }
      assertThat(history.lines()).hasSizeGreaterThan(1_000);
      run(follower, "restore", fromFollower, "--check");
      assertThat(follower.put(small, 9).getReplayed()).isTrue();
    }
  }

  private static String run(NodeFixture node, String... args) {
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
    assertThat(Cli.run(args, console)).as(err.toString()).isZero();
    return out.toString();
  }

  @Test
  @Tag("long")
  void every_node_tells_of_itself_and_what_was_rejected_outlives_a_leadership() throws Exception {
    start();
    assertThat(put(leader(), noise("L", new Random(7)), 1).getStored())
        .isEqualTo(RecoveryRig.LARGE);
    PutResponse bad = put(leader(), file("N", 1, "wrong"), 2);
    assertThat(bad.getRejected()).isEqualTo(1);
    NodeFixture before = leader();
    run(before, "leader", "transfer");
    eventually(
        "another leader",
        () -> {
          StatusResponse status = before.status();
          assertThat(status.getLeader()).isNotEmpty().isNotEqualTo(status.getNode());
          return true;
        });
    try (var restored = new NodeFixture(folder.resolve("restored"))) {
      run(leader(), "backup", "--to", "127.0.0.1:" + restored.port());
      assertThat(run(restored, "get", "--rejects")).contains(bad.getPutId(), "wrong");
    }
    for (NodeFixture node : nodes) {
      assertThat(run(node, "get", "--rejects")).contains(bad.getPutId()).contains("wrong");
      eventually(
          "the cluster page",
          () -> {
            var page = new JsonObject(node.page("/pages/cluster"));
            assertThat(page.getString("leader")).isEqualTo(leading().status().getNode());
            return assertThat(page.getJsonArray("members"))
                .hasSize(3)
                .allMatch(member -> ((JsonObject) member).getBoolean("reachable"));
          });
      assertThat(node.page("/pages/holdings")).contains("wrong");
    }
    for (NodeFixture node : nodes) { // the last copy may be left to repair
      eventually(
          "a copy there",
          () -> {
            assertThat(run(node, "scrub", "--this")).doesNotContain("; 0 chunks");
            return true;
          });
    }
    String scrubbed = run(follower(), "scrub", "--now");
    assertThat(scrubbed.lines()).hasSize(3);
    for (Member member : members) {
      assertThat(scrubbed).containsPattern(member.id() + ": [1-9][0-9]* chunks read");
    }
    assertThat(scrubbed).contains(" 0 corrupt");
    eventually(
        "numbers of all members",
        () -> {
          assertThat(run(before, "status")).contains("node3").doesNotContain("?");
          return true;
        });
    eventually(
        "the metrics of a follower",
        () -> {
          NodeFixture follower = nodes.get((nodes.indexOf(leading()) + 1) % nodes.size());
          return assertThat(follower.page("/metrics"))
              .contains("mesohub_raft_voters 3.0")
              .contains("mesohub_scrub_rounds_total 1.0")
              .containsPattern("mesohub_bus_up\\{member=\"node[123]\"} 1.0")
              .containsPattern("mesohub_raft_is_leader 0.0")
              .contains("mesohub_repair_fully_replicated 0.0");
        });
    eventually(
        "every chunk where it belongs",
        () ->
            assertThat(leading().page("/metrics")).contains("mesohub_repair_fully_replicated 1.0"));
  }

  @Test
  @Tag("slow")
  void clocks_an_hour_apart_change_nothing() throws Exception {
    clockStepMicros = 3_600_000_000L;
    start();
    for (int round = 0; round < 3; round++) {
      byte[] rows = file("C" + round, 100, "1.5");
      NodeFixture before = leader();
      PutResponse first = put(before, rows, round + 1);
      assertThat(first.getStored()).isEqualTo(100);
      run(before, "leader", "transfer", next(before.status().getNode()));
      eventually(
          "another leader",
          () -> {
            StatusResponse status = before.status();
            assertThat(status.getLeader()).isNotEmpty().isNotEqualTo(status.getNode());
            return true;
          });
      // Its clock may be an hour or two behind that of the one before: one result all the same.
      PutResponse again = put(leader(), rows, round + 1);
      assertThat(again)
          .isEqualTo(
              first.toBuilder()
                  .setReplayed(true)
                  .clearFirstDay()
                  .clearLastDay()
                  .clearWithoutPosition()
                  .build());
    }
    List<String> rows = rows();
    assertThat(rows).hasSize(300);
    allAnswer(rows);
  }

  private static String next(String id) {
    int number = Integer.parseInt(id.substring("node".length()));
    return "node" + (number % 3 + 1);
  }

  @Test
  void every_node_takes_puts_and_gives_the_same_answers() throws Exception {
    start();
    for (int n = 0; n < 3; n++) {
      assertThat(put(nodes.get(n), file("N" + n, 500, "1.5"), n + 1).getStored()).isEqualTo(500);
    }
    List<String> rows = rows();
    assertThat(rows).hasSize(1_500);
    allAnswer(rows);
    // A correction through one node is seen by the next read through another.
    assertThat(put(follower(), file("N1", 10, "2.5"), 9).getCorrected()).isEqualTo(10);
    allAnswer(rows());
    assertThat(rows()).isNotEqualTo(rows);
    for (NodeFixture node : running) {
      eventually(
          "agreement on the leader",
          () -> assertThat(node.status().getLeader()).isEqualTo(leading().status().getNode()));
      eventually(
          "the table",
          () ->
              assertThat(node.page("/erddap/tabledap/observations.csv0?station,time").lines())
                  .hasSize(1_500));
    }
  }

  @Test
  @Tag("long")
  void a_purge_through_a_follower_erases_history_and_chunks_at_every_node() throws Exception {
    start();
    put(leader(), noise("GONE", new Random(7)), 1);
    put(leader(), file("GONE0", 10, "1.5"), 2);
    put(leader(), file("KEPT", 10, "2.5"), 3);
    List<String> delete = new ArrayList<>(List.of("delete", "--yes"));
    for (int i = 0; i < 7; i++) {
      delete.add("--station=GONE" + i);
    }
    run(follower(), delete.toArray(String[]::new));
    for (NodeFixture node : nodes) {
      assertThat(run(node, "get", "--history", "--deletions")).contains("GONE0");
    }
    Set<ChunkId> before = storedChunks();
    assertThat(before).isNotEmpty();

    delete.add("--purge");
    assertThat(run(follower(), delete.toArray(String[]::new)))
        .startsWith(
            String.format(
                Locale.ROOT, "0 rows deleted, %,d stored versions", RecoveryRig.LARGE + 10));

    assertThat(storedChunks()).doesNotContainAnyElementsOf(before);
    for (NodeFixture node : nodes) {
      assertThat(run(node, "get", "--history", "--deletions"))
          .contains("KEPT")
          .doesNotContain("GONE");
      assertThat(node.rows(everything())).hasSize(10);
    }
  }

  @Test
  @Tag("long")
  void an_upload_goes_on_through_another_node_when_the_leader_stops() throws Exception {
    start();
    var bytes = new byte[20 * (1 << 20) + 3];
    new Random(21).nextBytes(bytes);
    NodeFixture old = leader();
    var through = new ObjectClient(follower());
    long durable =
        eventually(
            "half of an upload", () -> through.putPart("o", "t", bytes, 18 << 20, 16L << 20));
    running.remove(old);
    old.stop();
    var other = new ObjectClient(leader());
    var talk =
        eventually(
            "the upload goes on",
            () -> {
              var again = other.node().talk(ObjectServiceGrpcClient.Put);
              again.send(ObjectClient.header("o", "t"));
              assertThat(again.next().getDurable()).isGreaterThanOrEqualTo(durable);
              return again;
            });
    talk.cancel();
    eventually("the rest", () -> other.put("o", "t", bytes));
    for (NodeFixture node : running) {
      assertThat(eventually("the object", () -> new ObjectClient(node).get("o", 0, 0)))
          .isEqualTo(bytes);
    }
    old.start();
    running.add(old);
    assertThat(eventually("an answer", () -> new ObjectClient(old).get("o", 5, 1 << 21)))
        .isEqualTo(java.util.Arrays.copyOfRange(bytes, 5, 1 << 21));
  }

  @Test
  @Tag("long")
  void what_is_acknowledged_outlives_a_leader_that_stops_and_is_there_when_it_returns()
      throws Exception {
    start();
    // Large enough for chunks: small puts travel in the log.
    var random = new Random(11);
    for (int i = 0; i < 3; i++) {
      put(nodes.get(i), noise("S" + i, random), i + 1);
    }
    List<String> rows = rows();
    NodeFixture old = leader();
    running.remove(old);
    old.stop();
    allAnswer(rows);
    put(running.get(0), noise("LATER", random), 10);
    List<String> more = rows();
    assertThat(more).hasSizeGreaterThan(rows.size());
    old.start();
    running.add(old);
    // Now another one goes: the one that was away must have caught up for a majority to have all.
    NodeFixture other = leader();
    running.remove(other);
    other.stop();
    allAnswer(more);
    other.start();
    running.add(other);
    allAnswer(more);
  }

  @Test
  @Tag("slow")
  void a_node_that_lost_its_folder_is_taken_in_anew() throws Exception {
    start();
    var random = new Random(12);
    put(nodes.get(0), noise("S", random), 1);
    List<String> rows = rows();
    NodeFixture lost = follower();
    running.remove(lost);
    lost.stop();
    deleteFolder(members.get(nodes.indexOf(lost)).id());
    put(running.get(0), file("M", 10, "1.5"), 2);
    lost.start();
    running.add(lost);
    assertThat(eventually("an answer", () -> lost.rows(everything()))).hasSize(rows.size() + 10);
    List<String> all = rows();

    // Its vote is needed now, and its copies: one of the three was never without.
    NodeFixture other = leader();
    running.remove(other);
    other.stop();
    allAnswer(all);
    assertThat(put(lost, file("L", 10, "1.5"), 3).getStored()).isEqualTo(10);
    other.start();
    running.add(other);
    allAnswer(rows());
  }

  private void deleteFolder(String node) throws IOException {
    try (var files = Files.walk(folder.resolve(node))) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  private static byte[] noise(String station, Random random) {
    List<Row> all = new ArrayList<>();
    for (int i = 0; i < RecoveryRig.LARGE; i++) {
      String value = OracleWorld.decimal(random.nextInt(100_000), random.nextInt(100));
      all.add(
          new Row(
              new Key("1", station + i % 7, TEN_OCLOCK + i * MINUTE / 7), Map.of("TMPF", value)));
    }
    return OracleWorld.file(List.of("TMPF"), all);
  }

  @Test
  @Tag("slow")
  void without_a_majority_nothing_is_acknowledged_and_work_goes_on_when_it_is_back()
      throws Exception {
    start();
    put(nodes.get(0), file("A", 10, "1.5"), 1);
    NodeFixture left = follower();
    for (NodeFixture node : nodes) {
      if (node != left) {
        running.remove(node);
        node.stop();
      }
    }
    assertThat(catchRefusal(() -> left.put(file("B", 10, "1.5"), 2)))
        .as("a leader that has not noticed yet cannot say whether the others will have it")
        .satisfies(
            refused -> assertThat(refused.status).isIn(GrpcStatus.UNAVAILABLE, GrpcStatus.UNKNOWN));
    assertThat(catchRefusal(() -> left.rows(everything()))).isNotNull();
    for (NodeFixture node : nodes) {
      if (node != left) {
        node.start();
        running.add(node);
      }
    }
    assertThat(put(left, file("B", 10, "1.5"), 2).getStored()).isEqualTo(10);
    NodeFixture leads = leader();
    assertThat(eventually("a read", () -> leads.rows(everything()))).hasSize(20);
  }

  private static NodeFixture.Refused catchRefusal(Runnable call) {
    return org.assertj.core.api.Assertions.catchThrowableOfType(
        NodeFixture.Refused.class, call::run);
  }
}
