package org.mesohub.node.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.node.NodeFixture.eventually;
import static org.mesohub.node.RecoveryRig.LARGE;
import static org.mesohub.node.RecoveryRig.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.recovery.CommitMark;
import org.mesohub.node.recovery.SetAside;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.storage.placement.Member;

/** Three members, of which a majority is lost, or one comes back from an old disk image. */
@Tag("long")
class LostQuorumIT {
  @TempDir Path folder;

  private final Map<Integer, NodeFixture> running = new HashMap<>();
  private List<Member> members;

  @BeforeEach
  void begin() throws Exception {
    members = NodeFixture.three();
    start(1, 2, 3);
    put(1, "A", LARGE);
  }

  @AfterEach
  void close() {
    NodeFixture.closeAll(running.values());
  }

  private Path data(int n) {
    return folder.resolve("node" + n);
  }

  private Path config(int n) {
    String listed =
        members.stream()
            .map(m ->
                "    - {id: %s, number: %d, host: 127.0.0.1, discoveryPort: %d, busPort: %d, internalPort: %d, public: \"%s\"}\n"
                    .formatted(
                        m.id(),
                        m.number(),
                        m.discoveryPort(),
                        m.busPort(),
                        m.internalPort(),
                        m.publicAddress()))
            .collect(Collectors.joining());
    try {
      return Files.writeString(
          folder.resolve("node" + n + ".yaml"),
          "node: {id: node%d, number: %d}\ndata: %s\nlisten: %s\ncompaction: {enabled: false}\ntls: {plaintext: true}\ncluster:\n  id: trio\n  members:\n%s"
              .formatted(n, n, data(n), members.get(n - 1).publicAddress(), listed));
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private CompletableFuture<NodeFixture> starting(int n) {
    Path config = config(n);
    return CompletableFuture.supplyAsync(
        () -> RecoveryRig.start(config), work -> new Thread(work).start());
  }

  private void start(int... nodes) {
    var begun = IntStream.of(nodes).mapToObj(this::starting).toList();
    for (int i = 0; i < nodes.length; i++) {
      running.put(nodes[i], begun.get(i).join());
    }
  }

  private void stop(int... nodes) {
    IntStream.of(nodes).forEach(n -> running.remove(n).close());
  }

  /** Puts, and waits until every running member has recorded it. */
  private void put(int at, String station, int rows) throws InterruptedException {
    long sequence = station.charAt(0);
    long commit =
        eventually("a put", () -> running.get(at).put(file(station, 0, rows), sequence))
            .getCommit();
    for (int n : running.keySet()) {
      eventually(
          "the commit mark", () -> assertThat(mark(n).commit()).isGreaterThanOrEqualTo(commit));
      eventually("a known age", () -> assertThat(mark(n).freshAsOfMicros()).isPositive());
      eventually("the members", () -> assertThat(data(n).resolve("raft/members")).exists());
      eventually(
          "the chunks", () -> assertThat(running.get(n).rows(stale(3_600_000))).isNotEmpty());
    }
  }

  private CommitMark mark(int n) {
    try {
      return CommitMark.read(data(n)).orElseThrow(AssertionError::new);
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private static QueryRequest stale(long millis) {
    return QueryRequest.newBuilder().setMaxStalenessMs(millis).build();
  }

  private List<String> rows(int at) throws InterruptedException {
    return eventually("rows", () -> RecoveryRig.all(running.get(at)));
  }

  /** Stops a member, and leaves its folder as kill -9 would have: without a final snapshot. */
  private void crash(int n) throws IOException {
    Path image = RecoveryRig.copy(data(n), folder.resolve("crashed"));
    stop(n);
    RecoveryRig.remove(data(n));
    Files.move(image, data(n));
  }

  @Test
  void the_survivor_serves_stale_reads_becomes_a_cluster_and_fences_the_others() throws Exception {
    put(1, "B", 3);
    List<String> rows = rows(1);
    crash(1);
    assertThat(eventually("a leader", () -> RecoveryRig.run(running.get(2), "days").succeeded()))
        .isNotNull();
    assertThat(RecoveryRig.recover(config(1), "--yes").succeeded().out())
        .contains("has a quorum", "nothing to recover");
    put(2, "C", 4);
    stop(2, 3);

    start(1);
    assertThat(running.get(1).rows(stale(3_600_000))).isEqualTo(rows);
    assertThatThrownBy(() -> running.get(1).rows(stale(3_000))).hasMessageContaining("no leader");
    var status = RecoveryRig.run(running.get(1), "status");
    assertThat(status.out()).contains("no leader");
    assertThat(status.code()).isEqualTo(3);
    var removal = RecoveryRig.run(running.get(1), "node", "remove", "node2", "--timeout", "4s");
    assertThat(removal.err())
        .startsWith(status.err().strip())
        .contains("mesohub recover")
        .hasLineCount(1);
    assertThat(removal.code()).isIn(ExitCode.UNAVAILABLE, ExitCode.INDETERMINATE);
    stop(1);

    assertThat(RecoveryRig.recover(config(1), "--yes").succeeded().out())
        .contains("cluster of one", "node2, node3 will be fenced", "after commit 2");
    start(1);
    assertThat(rows(1)).isEqualTo(rows);
    put(1, "D", 5);
    RecoveryRig.run(running.get(1), "backup", folder.resolve("backup").toString()).succeeded();

    // Together the two would be a quorum of the old cluster.
    var second = starting(2);
    var third = starting(3);
    for (int n : List.of(2, 3)) {
      eventually("the fence", () -> assertThat(data(n).resolve("raft/retired")).exists());
    }
    for (int n : List.of(2, 3)) {
      var begun = n == 2 ? second : third;
      CompletableFuture<?> added =
          CompletableFuture.runAsync(
              () ->
                  RecoveryRig.run(running.get(1), "node", "add", config(n).toString()).succeeded(),
              work -> new Thread(work).start());
      running.put(n, rejoined(n, begun));
      added.join();
      assertThat(SetAside.in(data(n))).hasSize(1);
    }
    List<String> now = rows(1);
    assertThat(now).hasSize(LARGE + 3 + 5);
    stop(1);
    assertThat(rows(2)).isEqualTo(now);
  }

  /** A member that retires an open log stops it; the supervisor would start the node again. */
  private NodeFixture rejoined(int n, CompletableFuture<NodeFixture> begun) {
    NodeFixture node = begun.exceptionally(gaveUp -> null).join();
    if (node != null && !Files.exists(data(n).resolve("raft/retired"))) {
      return node;
    }
    if (node != null) {
      node.close();
    }
    return starting(n).join();
  }

  @Test
  @Tag("slow")
  void commits_that_the_leader_lacks_are_set_aside_and_can_be_read() throws Exception {
    stop(3);
    Path image = RecoveryRig.copy(data(1), folder.resolve("image"));
    put(1, "B", LARGE);
    List<String> acknowledged = rows(1);
    crash(2);
    stop(1);
    RecoveryRig.remove(data(1));
    Files.move(image, data(1));
    start(1, 3);
    put(1, "C", 4);

    var begun = starting(2);
    eventually(
        "the conflict",
        () ->
            assertThat(
                    Files.exists(data(2).resolve("raft/retired"))
                        || Files.exists(data(2).resolve("set-aside")))
                .isTrue());
    running.put(2, rejoined(2, begun));

    put(1, "D", 2);
    eventually("compaction", () -> running.get(1).compact());
    assertThat(running.get(2).rows(stale(3_600_000))).hasSize(LARGE + 4 + 2);
    assertThat(RecoveryRig.run(running.get(2), "status").out())
        .contains("set aside", "that the leader");
    assertThat(RecoveryRig.metric(running.get(2), "mesohub_set_aside_logs")).isEqualTo(1);

    stop(2);
    Path scratch = RecoveryRig.copy(data(2), folder.resolve("scratch"));
    Path alone = RecoveryRig.configure(scratch, "node: {id: node2, number: 2}\n");
    String log = SetAside.in(scratch).get(0).folder().resolve("raft").toString();
    RecoveryRig.recover(alone, "--yes", "--log", log).succeeded();
    try (var node = RecoveryRig.start(alone)) {
      assertThat(RecoveryRig.all(node)).isEqualTo(acknowledged);
    }
  }

  @Test
  @Tag("slow")
  void members_that_have_all_lost_their_logs_begin_no_empty_cluster() throws Exception {
    List<String> rows = rows(1);
    stop(1, 2, 3);
    List<CompletableFuture<String>> refusals = new ArrayList<>();
    for (int n = 1; n <= 3; n++) {
      RecoveryRig.remove(data(n).resolve("raft"));
      Files.delete(data(n).resolve(CommitMark.FILE));
      Path config = config(n);
      refusals.add(
          CompletableFuture.supplyAsync(
              () -> RecoveryRig.refusal(config), work -> new Thread(work).start()));
    }

    refusals.forEach(refusal -> assertThat(refusal.join()).contains("mesohub recover"));

    RecoveryRig.recover(config(2), "--yes").succeeded();
    start(2);
    assertThat(rows(2)).isEqualTo(rows);
  }
}
