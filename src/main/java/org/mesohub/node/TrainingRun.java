package org.mesohub.node;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.grpc.client.GrpcClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;

/**
 * A training run for an AppCDS archive ({@code -XX:ArchiveClassesAtExit}). A three-node cluster in
 * this process, on loopback, stores some rows, changes its leader and stops. That loads the classes
 * that a node needs to start and to lead.
 */
public final class TrainingRun {
  private static final int NODES = 3;
  private static final int PORTS = 4;
  private static final long TIMEOUT_MS = 120_000;
  private static final long BYTES_MAX = 1 << 20;
  private static final int CALLS_MAX = 32;

  /** Below the operating systems' ranges of ephemeral ports. */
  private static final int PORT_FIRST = 20_000;

  private static final int PORT_END = 30_000;
  private static final int PORT_TRIES = 1_000;

  private TrainingRun() {}

  /**
   * Blocks until the run has finished and its files are deleted.
   *
   * @param folder where it creates its temporary folder
   */
  public static void play(Path folder) throws IOException {
    Path scratch = Files.createTempDirectory(folder, "mesohub-training");
    Vertx vertx = Vertx.vertx();
    try {
      play(vertx, scratch);
    } finally {
      Blocking.await(vertx.close(), TIMEOUT_MS, "closing the client");
      try (Stream<Path> tree = Files.walk(scratch)) {
        for (Path file : tree.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }

  private static void play(Vertx vertx, Path scratch) throws IOException {
    GrpcClient client = GrpcClient.client(vertx);
    List<Member> members = members();
    List<Future<Node>> nodes =
        new ArrayList<>(members.stream().map(self -> start(scratch, self, members)).toList());
    try {
      Blocking.await(Future.all(nodes), TIMEOUT_MS, "the nodes");
      Blocking.await(putAndQuery(client, nodes, "first"), TIMEOUT_MS, "the rows");
      int leader =
          IntStream.range(0, NODES).filter(n -> leads(nodes.get(n).result())).findAny().orElse(0);
      Blocking.await(nodes.remove(leader).result().close(), TIMEOUT_MS, "stopping the leader");
      Blocking.await(putAndQuery(client, nodes, "second"), TIMEOUT_MS, "more rows");
    } finally {
      // Only those that started: if one failed to start, another may wait for it forever.
      Blocking.await(
          Future.join(
              nodes.stream()
                  .filter(Future::succeeded)
                  .map(node -> node.result().close().otherwiseEmpty())
                  .toList()),
          TIMEOUT_MS,
          "stopping the other nodes");
    }
  }

  private static Future<?> putAndQuery(GrpcClient client, List<Future<Node>> nodes, String id) {
    return TrainingClient.putAndQuery(client, nodes.get(0).result().port(), id);
  }

  private static boolean leads(Node node) {
    return Objects.requireNonNull(node.cluster()).leadership().isSelf();
  }

  private static Future<Node> start(Path scratch, Member self, List<Member> members) {
    var cluster =
        new NodeConfig.Cluster(
            "training",
            new Members(self.id(), members),
            NODES,
            NodeConfig.Cluster.DEAD_AFTER,
            null);
    int port = Integer.parseInt(self.publicAddress().substring("127.0.0.1:".length()));
    return Node.start(
        ConfigFile.defaults().toBuilder()
            .nodeId(self.id())
            .nodeNumber(self.number())
            .cluster(cluster)
            .data(scratch.resolve(self.id()))
            .listen(new HostPort("127.0.0.1", port))
            .tokens(List.of(TrainingClient.TOKEN))
            .limits(new NodeConfig.Limits(BYTES_MAX, CALLS_MAX, 1, BYTES_MAX, BYTES_MAX))
            .compaction(new NodeConfig.Compaction(false, Duration.ofDays(1)))
            .metrics(new NodeConfig.Metrics(false))
            .build());
  }

  private static List<Member> members() throws IOException {
    List<Integer> ports = freePorts(NODES * PORTS);
    var members = new ArrayList<Member>();
    for (int n = 0; n < NODES; n++) {
      List<Integer> nodePorts = ports.subList(n * PORTS, (n + 1) * PORTS);
      members.add(
          new Member(
              "node" + (n + 1),
              n + 1,
              "127.0.0.1",
              nodePorts.get(0),
              nodePorts.get(1),
              nodePorts.get(2),
              "127.0.0.1:" + nodePorts.get(3),
              true));
    }
    return members;
  }

  /** Unused loopback ports. Avoids port 0, whose range the nodes' own connections also use. */
  public static List<Integer> freePorts(int count) throws IOException {
    List<Integer> ports =
        ThreadLocalRandom.current()
            .ints(PORT_TRIES, PORT_FIRST, PORT_END)
            .distinct()
            .filter(TrainingRun::isFree)
            .limit(count)
            .boxed()
            .toList();
    if (ports.size() < count) {
      throw new IOException(
          "too few loopback ports from %d to %d are free".formatted(PORT_FIRST, PORT_END));
    }
    return ports;
  }

  private static boolean isFree(int port) {
    try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException inUse) {
      return false;
    }
  }
}
