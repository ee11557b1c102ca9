package org.mesohub.federation.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.grpc.server.GrpcServer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.federation.FederationSettings.Dial;
import org.mesohub.federation.FederationSettings.Endpoint;
import org.mesohub.federation.FederationSettings.Peer;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.observation.Day;
import org.mesohub.proto.contract.CommunicationServiceGrpcClient;
import org.mesohub.proto.contract.DatFragment;
import org.mesohub.proto.contract.Request;
import org.mesohub.proto.contract.Response;
import org.mesohub.support.rpc.ServiceTable;

/** How much text is taken of a cluster of 2018, played by a script. */
class LegacyCallsIT {
  private static final int TEXT_BYTES = 1_000;
  private static final long DAY_BYTES_MAX = 10_500;

  private final Vertx vertx = Vertx.vertx();
  private final CountDownLatch cancelled = new CountDownLatch(1);

  /** How many texts it sends of a day; it does not end an answer without end. */
  private int texts;

  private @Nullable PeerClient client;

  @BeforeEach
  void start() throws Exception {
    GrpcServer script = GrpcServer.server(vertx);
    script.callHandler(
        ServiceTable.served(
            CommunicationServiceGrpcClient.getHandler, Request.getDefaultInstance()),
        call ->
            call.handler(request -> {
              call.errorHandler(reset -> cancelled.countDown());
              var text = ByteString.copyFromUtf8("x".repeat(TEXT_BYTES));
              for (int i = 0; i < texts; i++) {
                call.response()
                    .write(
                        Response.newBuilder()
                            .setDatFragment(DatFragment.newBuilder().setData(text))
                            .build());
              }
              if (texts * TEXT_BYTES < DAY_BYTES_MAX) {
                call.response().end();
              }
            }));
    HttpServer server =
        vertx
            .createHttpServer()
            .requestHandler(script)
            .listen(0, "127.0.0.1")
            .await(60, TimeUnit.SECONDS);
    var at = List.of(new Endpoint("127.0.0.1", server.actualPort()));
    var peer = new Peer("old", at, Dial.CONTRACT, null, null, false, null, null, false, null, null);
    client = new PeerClient(vertx, peer, null);
  }

  @AfterEach
  void stop() throws Exception {
    vertx.close().await(60, TimeUnit.SECONDS);
  }

  private List<byte[]> day() throws Exception {
    var day = new CompletableFuture<List<byte[]>>();
    vertx.runOnContext(own ->
        new LegacyCalls(client, "a", List.of(), Long.MAX_VALUE, DAY_BYTES_MAX)
            .rows(new Day(17_600).range())
            .onComplete(day::complete, day::completeExceptionally));
    return day.get(60, TimeUnit.SECONDS);
  }

  @Test
  void a_day_is_taken_up_to_the_limit() throws Exception {
    texts = 10;
    assertThat(day()).hasSize(10).allMatch(text -> text.length == TEXT_BYTES);
  }

  @Test
  void a_day_of_more_text_is_given_up_and_the_call_ended() throws Exception {
    texts = 11;
    Throwable why = null;
    try {
      day();
    } catch (ExecutionException e) {
      why = e.getCause();
    }
    assertThat(why)
        .isInstanceOfSatisfying(
            PeerFailure.class, failure -> assertThat(failure.state()).isEqualTo(State.PARTIAL))
        .hasMessageContaining("too large");
    assertThat(cancelled.await(60, TimeUnit.SECONDS)).isTrue();
  }
}
