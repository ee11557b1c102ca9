package org.mesohub.node.warmup;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.common.ServiceMethod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.mesohub.api.Right;
import org.mesohub.cluster.RaftConfig;
import org.mesohub.config.ConfigFile;
import org.mesohub.config.HostPort;
import org.mesohub.config.NodeConfig;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.node.Node;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.proto.v1.Cells;
import org.mesohub.proto.v1.ColumnBatch;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.proto.v1.PutToken;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Station;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warms up the JVM by running the leader's code on a throw-away node. Otherwise the first commits
 * of a member that never led would wait for a thousand classes to load, and all clients with them.
 * A single node with its own folder and a loopback port stores some rows, is queried and is
 * removed. Failures there are harmless.
 *
 * <p>A returning member warms up before it opens its public port, because clients rotate among the
 * nodes, and one cold node would stall them all.
 */
public final class JvmWarmup {
  private static final Logger LOG = LoggerFactory.getLogger(JvmWarmup.class);

  /** Puts of the same row: the later ones correct it, and find it in more than one run. */
  private static final int PUTS = 5;

  /**
   * Concurrent writers, as after an election. Their puts together exceed the 200 calls after which
   * the JVM compiles a method.
   */
  private static final int WRITERS = 16;

  private static final int PUTS_PER_WRITER = 20;
  private static final int ROWS_PER_PUT = 16;

  private static final long BYTES_MAX = 1 << 20;
  private static final List<Column> COLUMNS = VariableDictionary.mesowest().subList(0, 3);

  private static final NodeConfig.Cluster SINGLE_NODE =
      NodeConfig.Cluster.alone(ElectionWarmup.CLUSTER);

  /** Threads of a closed node may still log while they exit. */
  private static final long MUTED_AFTER_SECONDS = 10;

  /** Other local users can reach the port, and must not use it to write into the data folder. */
  private static final NodeConfig.Token TOKEN =
      new NodeConfig.Token(
          "rehearsal", UUID.randomUUID().toString(), Set.of(Right.READ, Right.PUT));

  private final GrpcClient client;
  private final SocketAddress node;

  private JvmWarmup(GrpcClient client, int port) {
    this.client = client;
    this.node = SocketAddress.inetSocketAddress(port, "127.0.0.1");
  }

  /**
   * Runs the warm-up on its own thread, so that it shares no event loop with the real node.
   * Completes, after cleaning up, with whether it succeeded.
   *
   * @param data the folder in which it creates its scratch folder
   */
  public static Future<Boolean> begin(Path data) {
    var result = new CompletableFuture<Boolean>();
    new Thread(() -> result.complete(run(data.resolve("rehearsal"))), "mesohub-rehearsal").start();
    return Future.fromCompletionStage(result);
  }

  private static boolean run(Path scratch) {
    long begin = System.nanoTime();
    try {
      runMuted(scratch);
      LOG.debug("JVM warm-up finished ms={}", (System.nanoTime() - begin) / 1_000_000);
      return true;
    } catch (RuntimeException e) {
      LOG.info("JVM warm-up failed; the first puts may be slow", e);
      return false;
    }
  }

  private static void runMuted(Path scratch) {
    UUID group = RaftConfig.alone("rehearsal", ElectionWarmup.CLUSTER, scratch).groupId();
    var filter = new WarmupLogFilter(RaftGroupId.valueOf(group).toString());
    filter.muteCurrentThread();
    try {
      exercise(scratch).toCompletionStage().toCompletableFuture().join();
    } finally {
      filter.unmuteCurrentThread();
      CompletableFuture.delayedExecutor(MUTED_AFTER_SECONDS, TimeUnit.SECONDS)
          .execute(filter::remove);
    }
  }

  private static Future<?> exercise(Path scratch) {
    Vertx vertx = Vertx.vertx();
    GrpcClient client = GrpcClient.client(vertx);
    return deleteFolder(scratch)
        .compose(clear -> Node.start(config(scratch, "rehearsal", 1, SINGLE_NODE, 0)))
        .compose(
            node ->
                putAndQuery(client, node.port(), "rehearsal")
                    .compose(performed -> new JvmWarmup(client, node.port()).putConcurrently())
                    .eventually(node::close))
        .compose(
            done ->
                vertx.executeBlocking(
                    () -> {
                      ElectionWarmup.run(vertx, scratch);
                      return done;
                    }))
        .eventually(() -> deleteFolder(scratch))
        .eventually(client::close)
        .eventually(vertx::close);
  }

  /** The configuration of a throw-away node on loopback, sized for a few rows. */
  public static NodeConfig config(
      Path data, String nodeId, int number, NodeConfig.Cluster cluster, int port) {
    return ConfigFile.defaults().toBuilder()
        .nodeId(nodeId)
        .nodeNumber(number)
        .cluster(cluster)
        .data(data)
        .listen(new HostPort("127.0.0.1", port))
        .tokens(List.of(TOKEN))
        .limits(new NodeConfig.Limits(BYTES_MAX, 2 * WRITERS, 1, BYTES_MAX, BYTES_MAX))
        .compaction(new NodeConfig.Compaction(false, Duration.ofDays(1)))
        .metrics(new NodeConfig.Metrics(false))
        .build();
  }

  /**
   * Puts a few rows to the node on a loopback port, and queries them.
   *
   * @param clientId client of the idempotency keys: a second run with the same one stores nothing
   */
  public static Future<?> putAndQuery(GrpcClient client, int port, String clientId) {
    var warmup = new JvmWarmup(client, port);
    Future<?> chain = Future.succeededFuture();
    for (int put = 1; put <= PUTS; put++) {
      List<PutRequest> rows = put(clientId, put, 1, 0);
      chain = chain.compose(before -> warmup.putAndRead(rows));
    }
    return chain;
  }

  private Future<?> putConcurrently() {
    return Future.all(
        IntStream.range(0, WRITERS).mapToObj(i -> putRepeatedly("client" + i)).toList());
  }

  private Future<?> putRepeatedly(String clientId) {
    Future<?> chain = Future.succeededFuture();
    for (int sequence = 1; sequence <= PUTS_PER_WRITER; sequence++) {
      List<PutRequest> rows = put(clientId, sequence, ROWS_PER_PUT, sequence);
      chain = chain.compose(before -> call(ObservationServiceGrpcClient.Put, rows));
    }
    return chain;
  }

  private Future<?> putAndRead(List<PutRequest> rows) {
    return call(ObservationServiceGrpcClient.Put, rows)
        .compose(
            stored ->
                call(
                    ObservationServiceGrpcClient.Query, List.of(QueryRequest.getDefaultInstance())))
        .compose(
            read ->
                call(
                    ObservationServiceGrpcClient.Latest,
                    List.of(LatestRequest.getDefaultInstance())));
  }

  private <Q, R> Future<Void> call(ServiceMethod<R, Q> method, List<Q> messages) {
    return client
        .request(node, method)
        .compose(
            request -> {
              request.headers().set("authorization", "Bearer " + TOKEN.secret());
              messages.forEach(request::write);
              request.end();
              return request.response();
            })
        .compose(
            response -> {
              response.handler(message -> {});
              return response.end();
            });
  }

  /** A put of one row for each station, in a network named after the client. */
  private static List<PutRequest> put(String clientId, int number, int stations, long timeMicros) {
    var header =
        PutHeader.newBuilder()
            .setToken(PutToken.newBuilder().setClient(clientId).setSequence(number))
            .addAllColumns(BatchCodec.columnsOf(COLUMNS));
    var rows = ColumnBatch.newBuilder().setRows(stations);
    var cells = Cells.newBuilder().setState(ByteString.copyFrom(new byte[stations]));
    for (int station = 0; station < stations; station++) {
      rows.addStations(Station.newBuilder().setNetwork(clientId).setId("A" + station))
          .addStation(station)
          .addTimeDeltaUs(station == 0 ? timeMicros : 0);
      cells.addUnscaled(number + station);
    }
    COLUMNS.forEach(column -> rows.addColumns(cells));
    return List.of(
        PutRequest.newBuilder().setHeader(header).build(),
        PutRequest.newBuilder().setBatch(rows).build());
  }

  /** Deletes a folder recursively, if it exists. Blocks. */
  public static Future<?> deleteFolder(Path folder) {
    try {
      if (Files.exists(folder)) {
        try (Stream<Path> all = Files.walk(folder)) {
          for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
            Files.delete(path);
          }
        }
      }
      return Future.succeededFuture();
    } catch (IOException e) {
      return Future.failedFuture(e);
    }
  }
}
