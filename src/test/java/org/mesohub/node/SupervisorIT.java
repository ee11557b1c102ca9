package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.mesohub.node.NodeFixture.eventually;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cluster.raft.RatisLog;
import org.mesohub.cluster.raft.ReplicatedLog;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.node.coordination.ClusterMonitor;
import org.mesohub.node.host.SystemClock;
import org.mesohub.proto.v1.ClusterServiceGrpcClient;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.TransferLeadershipRequest;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;

class SupervisorIT {
  private static final long MIDNIGHT = 1_521_158_400_000_000L;

  /** Some MB, which go to the store as chunks. */
  private static final int ROWS = 200_000;

  private static final int SMALL_ROWS = 600;

  @TempDir Path folder;

  @Test
  @Tag("long")
  @Tag("thorough")
  void a_node_whose_store_could_not_write_for_a_while_stores_again_by_itself() throws Exception {
    int port = FreePorts.one();
    try (var process = new NodeProcess(folder.resolve("data"), port, "");
        var node = new NodeFixture(port)) {
      node.put(file(1));
      limit(process, "fsize", "1048576");
      assertThatThrownBy(() -> node.put(file(2))).isInstanceOf(RuntimeException.class);
      limit(process, "fsize", "unlimited");

      byte[] third = file(3);
      eventually("a put after that", () -> answered(() -> node.put(third)));
      assertThat(node.count(QueryRequest.newBuilder())).isIn(2L * ROWS, 3L * ROWS);
      assertThat(process.isAlive()).isTrue();
    }
  }

  @Test
  @Tag("long")
  @Tag("thorough")
  void a_node_that_ran_out_of_file_descriptors_stores_again_by_itself() throws Exception {
    int port = FreePorts.one();
    // With one jar, loading a class opens no file.
    try (var process =
            new NodeProcess(
                folder.resolve("data"), port, "", "-cp", System.getProperty("mesohub.jar"));
        var node = new NodeFixture(port)) {
      node.put(small(0));
      limit(process, "nofile", "8");
      // Small puts are in the log, which opens a file when its segment is full.
      var stored = new AtomicInteger(1);
      assertThatThrownBy(
              () -> {
                while (stored.get() < 100_000) {
                  node.put(small(stored.get()));
                  stored.incrementAndGet();
                }
              })
          .isInstanceOf(RuntimeException.class);
      limit(process, "nofile", "1024");

      eventually("a put after that", () -> answered(() -> node.put(small(stored.get()))));
      assertThat(node.count(QueryRequest.newBuilder())).isEqualTo((stored.get() + 1L) * SMALL_ROWS);
    }
  }

  @Test
  void a_node_that_will_not_restart_fails_its_liveness_check() throws Exception {
    var log = new AtomicReference<ReplicatedLog>();
    var supervisor = new Supervisor(NodeFixture.config(folder));
    var seen =
        new NodeEnvironment(
            SystemClock::micros, UnaryOperator.identity(), own -> log.updateAndGet(before -> own));
    Node node =
        NodeFixture.await(supervisor.start(unused -> Node.start(NodeFixture.config(folder), seen)));
    try {
      var http = new HttpProbe(node.port());
      http.get("/health/live").expect(200);
      ((RatisLog) log.get()).fail("the disk of this test is broken");
      assertThat(eventually("503", () -> http.get("/health/live").expect(503)).text())
          .contains("the disk of this test is broken");
      LeakCheck.assertReleased(node, LeakCheck.PATIENCE);
    } finally {
      NodeFixture.await(supervisor.close());
    }
  }

  /** It takes part, and can lead, before clients are let in. */
  @Test
  @Tag("slow")
  void a_node_that_ends_while_it_warms_up_leads_no_more() throws Exception {
    List<Member> members = NodeFixture.three();
    Function<Member, NodeConfig> config =
        self ->
            NodeFixture.config(
                folder.resolve(self.id()), new Members(self.id(), List.copyOf(members)));
    List<NodeFixture> nodes =
        NodeFixture.startAll(members, self -> new NodeFixture(config.apply(self)));
    Thread.sleep((ClusterMonitor.EARLIER_S + 5) * 1_000); // who starts together does not warm up
    nodes.get(2).stop();
    var late = new Supervisor(config.apply(members.get(2)));
    // The warm-up is short, so the test holds back the start.
    Promise<Void> warm = Promise.promise();
    Future<Node> starting =
        late.start(surroundings ->
            Node.start(config.apply(members.get(2)), surroundings)
                .compose(node -> warm.future().map(node)));
    var transfer = TransferLeadershipRequest.newBuilder().setNode("node3").build();
    eventually(
        "it leads",
        () ->
            NodeFixture.await(
                nodes.get(0).call(ClusterServiceGrpcClient.TransferLeadership, List.of(transfer))));
    assertThat(starting.isComplete()).isFalse();

    NodeFixture.await(late.close());
    assertThat(nodes.get(0).status().getLeader()).isIn("node1", "node2");
    warm.complete();
    NodeFixture.await(starting);
    NodeFixture.closeAll(nodes);
  }

  /** While the node starts anew its port is closed. */
  private static <T> T answered(Supplier<T> call) {
    try {
      return call.get();
    } catch (RuntimeException e) {
      throw new AssertionError("not yet: " + e, e);
    }
  }

  /** Sets the soft limit of a resource, as prlimit names it. */
  private static void limit(NodeProcess process, String resource, String value) throws Exception {
    try {
      int exit =
          new ProcessBuilder(
                  "prlimit", "--pid=" + process.pid(), "--" + resource + "=" + value + ":")
              .inheritIO()
              .start()
              .waitFor();
      assertThat(exit).isZero();
    } catch (IOException e) {
      assumeTrue(false, "no prlimit here");
    }
  }

  private static byte[] small(int put) {
    return file(put, SMALL_ROWS);
  }

  private static byte[] file(int put) {
    return file(put, ROWS);
  }

  private static byte[] file(int put, int count) {
    var random = new Random(put);
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String value = OracleWorld.decimal(random.nextInt(1_000_000), random.nextInt(100));
      // The format's ids have at most eight characters.
      String station = "P" + Integer.toString(put, Character.MAX_RADIX) + "S" + i % 200;
      var key = new Key("1", station, MIDNIGHT + i / 200 * 60_000_000L);
      rows.add(new Row(key, Map.of("TMPF", value)));
    }
    return OracleWorld.file(List.of("TMPF"), rows);
  }
}
