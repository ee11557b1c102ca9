package org.mesohub.cluster.replication;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.storage.store.ChunkStoreContract.await;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.server.GrpcServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mesohub.proto.internal.v1.ChunkServiceGrpcClient;
import org.mesohub.proto.internal.v1.StatRequest;
import org.mesohub.proto.internal.v1.StatResponse;
import org.mesohub.storage.catalog.CatalogueState;

/** Peers that give up before they are answered. */
class ChunkServiceIT {
  private static final ReplicaStat STAT = new ReplicaStat(1_000, -1, 10, true, "");

  private final List<Throwable> unhandled = new CopyOnWriteArrayList<>();
  private final Vertx vertx = Vertx.vertx().exceptionHandler(unhandled::add);
  private final GrpcClient client = GrpcClient.client(vertx);
  private final BlockingQueue<Asked> asked = new LinkedBlockingQueue<>();
  private final Promise<Void> closed = Promise.promise();
  private int port;

  /** A question that waits at the server. */
  private record Asked(Context context, Promise<ReplicaStat> stat) {
    void answer() throws Exception {
      Promise<Void> answered = Promise.promise();
      context.runOnContext(turn -> stat.complete(STAT));
      context.runOnContext(turn -> answered.complete());
      await(answered.future());
    }
  }

  @BeforeEach
  void serve() throws Exception {
    var local =
        new LocalChunks(
            vertx,
            ChunkCluster.member(1, 1),
            new LaggingDatabase(new Random(1), new ArrayList<>()),
            () -> CatalogueState.empty("utah"),
            this::held,
            new ReplicationLimits(3, 20_000, 25_000, 5_000, 300, 500, 8 << 20));
    GrpcServer grpc = GrpcServer.server(vertx).addService(ChunkService.of(vertx, local, id -> {}));
    port =
        await(
                vertx
                    .createHttpServer()
                    .connectionHandler(open -> open.closeHandler(end -> closed.tryComplete()))
                    .requestHandler(grpc)
                    .listen(0, ChunkCluster.ANY))
            .actualPort();
  }

  @AfterEach
  void end() throws Exception {
    await(vertx.close());
  }

  @Test
  void a_call_that_was_taken_back_is_not_answered_and_the_next_is() throws Exception {
    var first = ask();
    Asked late = waiting();
    first.cancel();
    Future<StatResponse> second = ask().response().compose(GrpcClientResponse::last);
    Asked next = waiting(); // behind the reset, on the same connection

    late.answer();
    next.answer();

    assertThat(await(second).getFreeBytes()).isEqualTo(STAT.freeBytes());
    assertThat(unhandled).isEmpty();
  }

  @Test
  void a_peer_whose_connection_has_ended_is_not_answered() throws Exception {
    var call = ask();
    Asked late = waiting();
    await(call.connection().close());
    await(closed.future());

    late.answer();

    assertThat(unhandled).isEmpty();
  }

  private Future<ReplicaStat> held() {
    Promise<ReplicaStat> stat = Promise.promise();
    asked.add(new Asked(vertx.getOrCreateContext(), stat));
    return stat.future();
  }

  private GrpcClientRequest<StatRequest, StatResponse> ask() throws Exception {
    SocketAddress server = SocketAddress.inetSocketAddress(port, ChunkCluster.ANY);
    var request = await(client.request(server, ChunkServiceGrpcClient.Stat));
    await(request.end(StatRequest.getDefaultInstance()));
    return request;
  }

  private Asked waiting() throws Exception {
    Asked next = asked.poll(30, SECONDS);
    assertThat(next).as("a question at the server").isNotNull();
    return next;
  }
}
