package org.mesohub.cluster.bus;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.ClusterState;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.Eventually;
import org.mesohub.FreePorts;
import org.mesohub.node.NodeFixture;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;
import org.mesohub.support.tls.LocalTls;
import org.mesohub.support.tls.PeerTls;

/** Nodes that are not who others take them for, on the real bus, with certificates. */
@Tag("long")
class IdentityProbeIT {
  private static final long PATIENCE_SECONDS = 300;

  private record Node(Vertx vertx, BusEndpoint endpoint, BusWatchdog watchdog) {}

  @TempDir Path folder;
  private final List<Node> nodes = new CopyOnWriteArrayList<>();
  private PeerTls tls;

  @BeforeEach
  void certify() throws Exception {
    tls = LocalTls.in(folder);
  }

  @AfterEach
  void close() throws Exception {
    for (Node node : nodes) {
      node.watchdog.close();
      await(node.endpoint.close());
      await(node.vertx.close());
    }
  }

  @Test
  @Tag("slow")
  void whoIsMistakenIsToldHow() throws Exception {
    Member a = member("a");
    Member b = member("b");
    Member again = member("a");
    Member misnamed =
        new Member("d", 4, b.host(), b.discoveryPort(), b.busPort(), b.internalPort(), "", true);
    Future<Node> friend = start("uni", a, b);
    Future<Node> other = start("uni", b, a);
    Future<Node> second = start("uni", again, b);
    Future<Node> foreign = start("lab", member("a"), b);
    Future<Node> unknown = start("uni", member("c"), b);
    Future<Node> misled = start("uni", member("a"), misnamed);
    awaitUp(await(friend), "b");
    awaitUp(await(other), "a");

    assertTold(
        await(second),
        "b",
        "it knows node a at 127.0.0.1:%d, not at 127.0.0.1:%d: give this node a unique id"
            .formatted(a.busPort(), again.busPort()));
    assertTold(await(foreign), "b", "is node b of cluster uni, not of lab");
    assertTold(await(unknown), "b", "it does not know node c");
    assertTold(await(misled), "d", "is node b: correct cluster.members");
    awaitUp(await(friend), "b");
  }

  /** A frozen Hazelcast cluster admits nobody, like one whose oldest member hangs. */
  @Test
  void theBusWorksWhileHazelcastAdmitsNobodyAndHazelcastMergesLater() throws Exception {
    Member a = member("a");
    Member b = member("b");
    Node first = await(start("uni", a, b));
    Cluster hazelcast =
        Hazelcast.getAllHazelcastInstances().stream()
            .filter(one -> one.getConfig().getNetworkConfig().getPort() == a.discoveryPort())
            .findFirst()
            .orElseThrow()
            .getCluster();
    freeze(hazelcast);
    awaitUp(await(start("uni", b, a)), "a");
    awaitUp(first, "b");
    assertThat(hazelcast.getMembers()).hasSize(1);
    hazelcast.changeClusterState(ClusterState.ACTIVE);
    NodeFixture.eventually("a merge", () -> assertThat(hazelcast.getMembers()).hasSize(2));
  }

  @Test
  @Tag("slow")
  void membersCloseWhileHazelcastMerges() throws Exception {
    Member a = member("a");
    Member b = member("b");
    await(Future.all(start("closing", a, b), start("closing", b, a)));
    List<HazelcastInstance> both =
        Hazelcast.getAllHazelcastInstances().stream()
            .filter(one -> one.getName().contains("closing"))
            .toList();
    var merging = new CompletableFuture<Void>();
    for (HazelcastInstance one : both) {
      one.getLifecycleService()
          .addLifecycleListener(event -> {
            if (event.getState() == LifecycleState.MERGING) {
              merging.complete(null);
            }
          });
    }
    merging.get(PATIENCE_SECONDS, TimeUnit.SECONDS);

    close();
    nodes.clear();

    assertThat(both).hasSize(2).noneMatch(one -> one.getLifecycleService().isRunning());
  }

  /** Refused until its partitions are there, which it makes with the first entry of a map. */
  private static void freeze(Cluster hazelcast) throws Exception {
    for (int tries = 1; ; tries++) {
      try {
        hazelcast.changeClusterState(ClusterState.FROZEN);
        return;
      } catch (IllegalStateException notYet) {
        assertThat(tries).as("%s", notYet).isLessThan(600);
        Thread.sleep(100);
      }
    }
  }

  private static Member member(String id) throws Exception {
    int number = id.charAt(0);
    return new Member(
        id, number, "127.0.0.1", FreePorts.one(), FreePorts.one(), FreePorts.one(), "", true);
  }

  private Future<Node> start(String cluster, Member self, Member other) {
    var membership = new Membership(new Members(self.id(), List.of(self, other)));
    var options = new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(2);
    return ClusteredBus.start(
            options,
            cluster,
            membership,
            new ClusteredBus.Bind(membership.now().self().host()),
            Optional.of(tls))
        .compose(vertx -> {
          var endpoint = new BusEndpoint(vertx, cluster, self.id(), List.of(other.id()));
          return endpoint
              .start()
              .map(listening -> new Node(vertx, endpoint, new BusWatchdog(endpoint, membership)));
        })
        .onSuccess(nodes::add);
  }

  private static void assertTold(Node node, String peer, String text) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    String told = "";
    while (!told.contains(text)) {
      assertThat(System.nanoTime()).as("told until now: %s", told).isLessThan(deadline);
      told =
          node.endpoint
              .ping(peer)
              .handle((micros, failure) -> String.valueOf(failure))
              .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }
  }

  private static void awaitUp(Node node, String peer) throws Exception {
    Eventually.until(
        peer + " answers",
        Duration.ofSeconds(PATIENCE_SECONDS),
        () -> node.watchdog.peer(peer).up());
  }

  private static <T> T await(Future<T> future) throws Exception {
    return future.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
  }
}
