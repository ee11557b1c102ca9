package org.mesohub.grpc.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.grpc.PublicPort.await;
import static org.mesohub.grpc.PublicPort.eventually;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.common.GrpcErrorException;
import io.vertx.grpc.common.GrpcStatus;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.FreePorts;
import org.mesohub.api.ApiException;
import org.mesohub.api.Right;
import org.mesohub.grpc.FakeLeadership;
import org.mesohub.grpc.FakeNode;
import org.mesohub.grpc.InternalPort;
import org.mesohub.grpc.Principals;
import org.mesohub.grpc.PublicPort;
import org.mesohub.grpc.RandomBatches;
import org.mesohub.grpc.RelayOptions;
import org.mesohub.grpc.call.KeepAlive;
import org.mesohub.grpc.call.ProxyHeaders;
import org.mesohub.grpc.call.RawStatus;
import org.mesohub.grpc.wire.GrpcTimeout;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.proto.contract.CommunicationServiceGrpcClient;
import org.mesohub.proto.contract.EmptyRequest;
import org.mesohub.proto.contract.ReplicationRequest;
import org.mesohub.proto.contract.Request;
import org.mesohub.proto.v1.CompactRequest;
import org.mesohub.proto.v1.CompactResponse;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.StatusRequest;

/** A public port that relays, and leaders that behave and misbehave. */
class LeaderProxyIT {
  private static final Principals TOKENS =
      Principals.of(
          List.of(
              new Principals.Token("reader", "r-secret", Set.of(Right.READ)),
              new Principals.Token("Müller", "p-secret", Set.of(Right.READ, Right.PUT)),
              new Principals.Token("root", "a-secret", EnumSet.allOf(Right.class))));

  private final FakeLeadership leadership = new FakeLeadership();
  private volatile long stateAgeMillis = 5_000;
  private PublicPort port;

  /** Runs the leaders that block their event loop, so that nothing else stops with them. */
  private Vertx blocking;

  private final CountDownLatch testEnded = new CountDownLatch(1);

  @BeforeEach
  void open() throws Exception {
    port = open(Principals.of(List.of()));
  }

  private PublicPort open(Principals principals) throws Exception {
    return open(principals, PublicPort.PATIENCE_MS);
  }

  private PublicPort open(Principals principals, long patienceMillis) throws Exception {
    return PublicPort.proxying(
        principals,
        new RelayOptions("n2", leadership, age -> age.toMillis() >= stateAgeMillis, null),
        patienceMillis);
  }

  /** Replaces the port by one that soon gives up seeking a leader. */
  private void impatient() throws Exception {
    port.close();
    port = open(Principals.of(List.of()), 400);
  }

  /** The leader's heartbeats arrive, so it is waited for however slowly it accepts a connection. */
  private void heartbeatsArrive() {
    stateAgeMillis = 2_000;
  }

  @AfterEach
  void close() throws Exception {
    testEnded.countDown();
    port.close();
    if (blocking != null) {
      await(blocking.close());
    }
  }

  private InternalPort leader() throws Exception {
    InternalPort internal = InternalPort.open(port.vertx, port.node, FakeLeadership.self(), null);
    leadership.leads(internal.member());
    return internal;
  }

  /** A leader that does whatever the handler does. */
  private void leader(Handler<HttpServerRequest> handler) throws Exception {
    leader(port.vertx, handler);
  }

  /** A leader whose handler may call {@link #block}. */
  private void blockingLeader(Handler<HttpServerRequest> handler) throws Exception {
    blocking = Vertx.vertx();
    leader(blocking, handler);
  }

  /** Holds the calling thread for so long, or until the test has ended. */
  private void block(long millis) {
    try {
      testEnded.await(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void leader(Vertx vertx, Handler<HttpServerRequest> handler) throws Exception {
    var server =
        await(
            vertx
                .createHttpServer(new HttpServerOptions())
                .requestHandler(handler)
                .listen(0, "127.0.0.1"));
    leadership.leads(FakeLeadership.member("n1", server.actualPort()));
  }

  private Future<PublicPort.Outcome<PutResponse>> beginPut(int bytes) throws Exception {
    GrpcClientRequest<PutRequest, PutResponse> request =
        port.request(ObservationServiceGrpcClient.Put);
    var outcome = PublicPort.outcome(request);
    request.write(header());
    request.end(data(bytes));
    return outcome;
  }

  private void awaitNoCalls() throws Exception {
    eventually(
        "no call is in flight",
        () -> port.registry.scrape().contains("mesohub_grpc_in_flight 0.0"));
  }

  private static PutRequest header() {
    return PutRequest.newBuilder().setHeader(PutHeader.newBuilder()).build();
  }

  private static PutRequest data(int bytes) {
    return PutRequest.newBuilder()
        .setData(UnsafeByteOperations.unsafeWrap(new byte[bytes]))
        .build();
  }

  private PublicPort.Outcome<CompactResponse> compact() throws Exception {
    return port.call(ObservationServiceGrpcClient.Compact, CompactRequest.getDefaultInstance());
  }

  @Test
  void theLeaderAnswersAndTheNodeWhereTheCallLandsIsNotAsked() throws Exception {
    leader();
    var outcome = port.call(ObservationServiceGrpcClient.Put, header(), data(10));
    assertThat(outcome.status()).isEqualTo(GrpcStatus.OK);
    assertThat(outcome.responses().get(0).getStored()).isEqualTo(3);
    assertThat(port.node.puts).hasSize(1);
    assertThat(port.here.puts).isEmpty();
    assertThat(port.registry.scrape())
        .contains(
            "mesohub_grpc_proxied_seconds_count{method=\"mesohub.v1.ObservationService/Put\",status=\"0\"}"
                + " 1")
        .contains("mesohub_grpc_in_flight 0.0");
  }

  @Test
  void theCallerIsCheckedHereAndNamedThere() throws Exception {
    port.close();
    port = open(TOKENS);
    leader();
    for (String token : new String[] {null, "Bearer nonsense", "Bearer r-secret"}) {
      GrpcClientRequest<PutRequest, PutResponse> request =
          port.request(ObservationServiceGrpcClient.Put);
      if (token != null) {
        request.headers().set("authorization", token);
      }
      assertThat(PublicPort.call(request, List.of(header(), data(1))).status())
          .isEqualTo(
              "Bearer r-secret".equals(token)
                  ? GrpcStatus.PERMISSION_DENIED
                  : GrpcStatus.UNAUTHENTICATED);
    }
    assertThat(port.node.puts).isEmpty();
    GrpcClientRequest<PutRequest, PutResponse> request =
        port.request(ObservationServiceGrpcClient.Put);
    request.headers().set("authorization", "Bearer p-secret");
    assertThat(PublicPort.call(request, List.of(header(), data(1))).status())
        .isEqualTo(GrpcStatus.OK);
    assertThat(port.node.puts.get(0).options.principal()).isEqualTo("Müller");
  }

  private static void trailersOnly(HttpServerRequest request, String status) {
    request
        .response()
        .putHeader("content-type", "application/grpc")
        .putHeader("grpc-status", status)
        .end();
  }

  @Test
  void theSecretStaysHere() throws Exception {
    port.close();
    port = open(TOKENS);
    var headers = new CopyOnWriteArrayList<MultiMap>();
    leader(request -> {
      headers.add(request.headers());
      trailersOnly(request, "5");
    });
    GrpcClientRequest<CompactRequest, CompactResponse> request =
        port.request(ObservationServiceGrpcClient.Compact);
    request.headers().set("authorization", "Bearer a-secret").set("x-trace", "7");
    PublicPort.call(request, List.of(CompactRequest.getDefaultInstance()));
    assertThat(headers.get(0).contains("authorization")).isFalse();
    assertThat(headers.get(0).get("x-trace")).isEqualTo("7");
    assertThat(headers.get(0).get(ProxyHeaders.PRINCIPAL)).isEqualTo("root");
    assertThat(headers.get(0).toString()).doesNotContain("a-secret");
    String grant = headers.get(0).get(ProxyHeaders.RIGHTS);
    assertThat(grant.replaceFirst("credential=[0-9a-f]{16}$", "credential").split(","))
        .containsExactlyInAnyOrder(
            "read", "put", "delete", "peer", "admin", "curate", "credential");
    assertThat(headers.get(0).get(ProxyHeaders.PROXIED_BY)).isEqualTo("n2");
  }

  @Test
  void aForgedPrincipalIsRefused() throws Exception {
    for (String name :
        List.of(ProxyHeaders.PRINCIPAL, ProxyHeaders.RIGHTS, ProxyHeaders.PROXIED_BY)) {
      for (PublicPort called : List.of(port, PublicPort.open())) {
        GrpcClientRequest<CompactRequest, CompactResponse> request =
            called.request(ObservationServiceGrpcClient.Compact);
        request.headers().set(name, "root");
        var outcome = PublicPort.call(request, List.of(CompactRequest.getDefaultInstance()));
        assertThat(outcome.status()).isEqualTo(GrpcStatus.PERMISSION_DENIED);
        assertThat(outcome.message()).contains(name);
        if (called != port) {
          called.close();
        }
      }
    }
  }

  @Test
  void theInternalPortAnswersRelayedCallsOnlyAndOnlyWhileItLeads() throws Exception {
    InternalPort internal = leader();
    var address =
        io.vertx.core.net.SocketAddress.inetSocketAddress(
            internal.member().internalPort(), "127.0.0.1");
    for (var method :
        List.of(
            PublicPort.raw("mesohub.v1.ObservationService", "Compact"),
            PublicPort.raw("mesohub.v1.ObservationService", "Status"))) {
      var direct = await(port.client.request(address, method));
      assertThat(PublicPort.call(direct, List.of(Buffer.buffer())).status())
          .isEqualTo(GrpcStatus.UNAUTHENTICATED);
    }
    InternalPort other = InternalPort.open(port.vertx, port.node, leadership, null);
    leadership.leads(other.member());
    var outcome =
        port.call(ObservationServiceGrpcClient.Put, header(), data(100_000), data(100_000));
    assertThat(outcome.status()).isEqualTo(GrpcStatus.UNAVAILABLE);
    assertThat(outcome.message()).contains("the leader changed").contains("try again");
    assertThat(port.node.puts).isEmpty();
  }

  @Test
  void aShortCallFollowsALeaderThatMovesWhileItIsOnItsWay() throws Exception {
    InternalPort next = InternalPort.open(port.vertx, port.node, FakeLeadership.self(), null);
    var deposed = new FakeLeadership();
    deposed.leads(next.member());
    InternalPort old = InternalPort.open(port.vertx, port.node, deposed, null);
    for (boolean isWhole : new boolean[] {true, false}) {
      port.node.puts.clear();
      leadership.leads(old.member());
      int refusals = deposed.asked();
      GrpcClientRequest<PutRequest, PutResponse> request =
          port.request(ObservationServiceGrpcClient.Put);
      var outcome = PublicPort.outcome(request);
      request.write(header());
      if (isWhole) {
        request.end(data(10));
      }
      eventually("the old leader refuses", () -> deposed.asked() > refusals);
      leadership.leads(next.member());
      if (!isWhole) {
        // Either order is correct; the pause makes it likely that the refusal is first.
        port.vertx.setTimer(100, turn -> request.end(data(10)));
      }
      assertThat(await(outcome).status()).isEqualTo(GrpcStatus.OK);
      assertThat(port.node.puts).as("puts that reached a leader").hasSize(1);
      assertThat(port.node.puts.get(0).bytes.get(0)).hasSize(10);
    }
    awaitNoCalls();
  }

  @Test
  void aShortCallComesBackToTheNodeThatCameToLeadMeanwhile() throws Exception {
    var there = new FakeLeadership();
    InternalPort own = InternalPort.open(port.vertx, port.node, FakeLeadership.self(), null);
    leadership.leads(InternalPort.open(port.vertx, port.node, there, null).member());
    GrpcClientRequest<PutRequest, PutResponse> request =
        port.request(ObservationServiceGrpcClient.Put);
    var outcome = PublicPort.outcome(request);
    request.write(header());
    request.end(data(10));
    eventually("the call is there", () -> there.waiting() == 1);
    leadership.leadsSelf(own.member());
    there.leads(own.member());
    assertThat(await(outcome).status()).isEqualTo(GrpcStatus.OK);
    assertThat(port.node.puts.get(0).bytes.get(0)).hasSize(10);
  }

  @Test
  void aNodeThatIsAboutToLeadKeepsCallsForThatMoment() throws Exception {
    var there = new FakeLeadership();
    leadership.leads(InternalPort.open(port.vertx, port.node, there, null).member());
    GrpcClientRequest<PutRequest, PutResponse> left =
        port.request(ObservationServiceGrpcClient.Put);
    left.write(header());
    eventually("the first is kept", () -> there.waiting() == 1);
    left.cancel();
    // The proxy resets its stream in a later task. Once that has run, the reset precedes the next
    // call on their connection.
    awaitNoCalls();
    port.timers.drainEventLoops();
    GrpcClientRequest<PutRequest, PutResponse> lasting =
        port.request(ObservationServiceGrpcClient.Put);
    var outcome = PublicPort.outcome(lasting);
    lasting.write(header());
    lasting.write(data(100_000)); // too long to be sent again
    eventually("the second is kept", () -> there.waiting() == 2);
    there.leadsSelf();
    lasting.end(data(10));
    assertThat(await(outcome).status()).isEqualTo(GrpcStatus.OK);
    assertThat(port.node.puts).as("puts of clients that are still there").hasSize(1);
  }

  @Test
  void nodesThatNeverAgreeOnALeaderHoldNoCallForEver() throws Exception {
    impatient();
    heartbeatsArrive();
    leadership.leads(InternalPort.open(port.vertx, port.node, leadership, null).member());
    var outcome = port.call(ObservationServiceGrpcClient.Put, header(), data(10));
    assertThat(outcome.status()).isEqualTo(GrpcStatus.UNAVAILABLE);
    assertThat(outcome.message()).contains("the leader changed").contains("try again");
  }

  @Test
  void clientsOf2018AreRelayedWithoutADeadline() throws Exception {
    leader();
    assertThat(
            port.call(
                    CommunicationServiceGrpcClient.getUniqueDateIds,
                    EmptyRequest.getDefaultInstance())
                .responses()
                .get(0)
                .getDates(0)
                .getDate())
        .isEqualTo("20120201");
    Request rows =
        Request.newBuilder()
            .setPutRequest(org.mesohub.proto.contract.PutRequest.getDefaultInstance())
            .build();
    port.call(CommunicationServiceGrpcClient.putHandler, rows);
    assertThat(port.node.puts).hasSize(1);
  }

  @Test
  void whatAsksForThisNodeIsAnsweredHere() throws Exception {
    leader();
    port.node.failure = new ApiException(ApiException.Reason.CORRUPT, "the leader was asked");
    assertThat(
            List.of(
                port.call(CommunicationServiceGrpcClient.ping, Request.getDefaultInstance())
                    .status(),
                port.call(
                        CommunicationServiceGrpcClient.getLeaderNode,
                        ReplicationRequest.getDefaultInstance())
                    .status(),
                port.call(
                        CommunicationServiceGrpcClient.getClientStatus,
                        ReplicationRequest.getDefaultInstance())
                    .status(),
                port.call(ObservationServiceGrpcClient.Status, StatusRequest.getDefaultInstance())
                    .status()))
        .containsOnly(GrpcStatus.OK);
    assertThat(compact().status()).isEqualTo(GrpcStatus.DATA_LOSS);
  }

  @Test
  void redirectsWhoAsksForThat() throws Exception {
    leader();
    GrpcClientRequest<CompactRequest, CompactResponse> request =
        port.request(ObservationServiceGrpcClient.Compact);
    request.headers().set(ProxyHeaders.REDIRECT, "true");
    Promise<MultiMap> headers = Promise.promise();
    request.response().onSuccess(response -> headers.complete(response.headers()));
    var outcome = PublicPort.call(request, List.of(CompactRequest.getDefaultInstance()));
    assertThat(outcome.status()).isEqualTo(GrpcStatus.FAILED_PRECONDITION);
    assertThat(await(headers.future()).get(ProxyHeaders.LEADER)).isEqualTo("n1.example.org:8080");
  }

  @Test
  void waitsForALeaderAndThenSaysWhatToDo() throws Exception {
    impatient();
    var late = compact();
    assertThat(late.status()).isEqualTo(GrpcStatus.UNAVAILABLE);
    assertThat(late.message()).contains("no leader is known").contains("try again");
  }

  @Test
  void goesToALeaderThatIsElectedWhileTheCallWaits() throws Exception {
    var outcome = beginPut(1);
    eventually("the call waits", () -> leadership.waiting() == 1);
    leader();
    assertThat(await(outcome).status()).isEqualTo(GrpcStatus.OK);
    assertThat(port.node.puts).hasSize(1);
  }

  @Test
  void answersHereWhenItCameToLead() throws Exception {
    var outcome = beginPut(100_000);
    eventually("the call waits", () -> leadership.waiting() == 1);
    leadership.leadsSelf();
    assertThat(await(outcome).status()).isEqualTo(GrpcStatus.OK);
    assertThat(port.here.puts.get(0).finished).isTrue();
    assertThat(port.here.puts.get(0).bytes.get(0)).hasSize(100_000);
  }

  @Test
  void goesToTheNewLeaderWhenTheOldOneCannotBeReached() throws Exception {
    InternalPort internal = leader();
    leadership.leads(FakeLeadership.member("n3", FreePorts.one()));
    var outcome = beginPut(1);
    eventually("a connection fails", () -> leadership.asked() > 1);
    leadership.leads(internal.member());
    assertThat(await(outcome).status()).isEqualTo(GrpcStatus.OK);
  }

  @Test
  void namesALeaderThatCannotBeReached() throws Exception {
    impatient();
    leadership.leads(FakeLeadership.member("n3", FreePorts.one()));
    var outcome = compact();
    assertThat(outcome.status()).isEqualTo(GrpcStatus.UNAVAILABLE);
    assertThat(outcome.message()).contains("n3 cannot be reached").contains("nothing was stored");
  }

  @Test
  void aPutWhoseLeaderDiesMayHaveHappenedAndAReadIsAskedAgain() throws Exception {
    impatient();
    heartbeatsArrive();
    leader(request -> {
      if (request.path().endsWith("Put")) {
        request.handler(bytes -> request.connection().close());
      } else {
        request.endHandler(end -> request.connection().close());
      }
    });
    GrpcClientRequest<PutRequest, PutResponse> unfinished =
        port.request(ObservationServiceGrpcClient.Put);
    var outcome = PublicPort.outcome(unfinished);
    unfinished.write(header());
    assertThat(await(outcome).status()).isEqualTo(GrpcStatus.UNKNOWN);
    assertThat(await(outcome).message()).contains("repeat with the same token");
    var put = port.call(ObservationServiceGrpcClient.Put, header(), data(1));
    assertThat(put.status()).isEqualTo(GrpcStatus.UNKNOWN);
    var read = port.call(ObservationServiceGrpcClient.Query, QueryRequest.getDefaultInstance());
    assertThat(read.status()).isEqualTo(GrpcStatus.UNAVAILABLE);
    assertThat(read.message()).contains("try again");
  }

  @Test
  void anAnswerCutOffByTheLeadersEndIsNoWholeAnswer() throws Exception {
    leader(request ->
        request.endHandler(end -> {
          request.response().putHeader("content-type", "application/grpc+proto");
          request
              .response()
              .write(Buffer.buffer(new byte[5]))
              .onComplete(sent -> port.vertx.setTimer(100, turn -> request.connection().close()));
        }));
    var read = port.call(ObservationServiceGrpcClient.Query, QueryRequest.getDefaultInstance());
    assertThat(read.responses()).hasSize(1);
    assertThat(read.status()).isEqualTo(GrpcStatus.UNAVAILABLE);
  }

  @Test
  void whatIsNoGrpcAtTheLeaderIsAFailure() throws Exception {
    leader(request -> request.response().setStatusCode(404).end("what?"));
    assertThat(
            port.call(ObservationServiceGrpcClient.Query, QueryRequest.getDefaultInstance())
                .status())
        .isEqualTo(GrpcStatus.UNAVAILABLE);
    leader(request -> request.response().putHeader("content-type", "application/grpc").end());
    assertThat(
            port.call(ObservationServiceGrpcClient.Query, QueryRequest.getDefaultInstance())
                .status())
        .isEqualTo(GrpcStatus.UNAVAILABLE);
  }

  @Test
  void aClientThatLeavesCancelsAtTheLeader() throws Exception {
    leader();
    GrpcClientRequest<PutRequest, PutResponse> request =
        port.request(ObservationServiceGrpcClient.Put);
    request.write(header());
    eventually("put begins", () -> port.node.puts.size() == 1);
    request.cancel();
    eventually("put is cancelled", () -> port.node.puts.get(0).cancelled);
    assertThat(port.node.puts.get(0).finished).isFalse();
    awaitNoCalls();
  }

  @Test
  void aResetOfTheLeaderReachesTheClient() throws Exception {
    leader(request -> request.endHandler(end -> request.response().reset(8)));
    GrpcClientRequest<CompactRequest, CompactResponse> request =
        port.request(ObservationServiceGrpcClient.Compact);
    var response = request.response();
    request.end(CompactRequest.getDefaultInstance());
    assertThat(response.toCompletionStage().toCompletableFuture())
        .failsWithin(20, TimeUnit.SECONDS)
        .withThrowableOfType(java.util.concurrent.ExecutionException.class)
        .havingCause()
        .isInstanceOfSatisfying(
            GrpcErrorException.class, e -> assertThat(e.status()).isEqualTo(GrpcStatus.CANCELLED));
  }

  @Test
  void theDeadlineHoldsHereAndTravels() throws Exception {
    var timeouts = new CopyOnWriteArrayList<String>();
    leader(request -> timeouts.add(request.getHeader("grpc-timeout")));
    GrpcClientRequest<CompactRequest, CompactResponse> request =
        port.request(ObservationServiceGrpcClient.Compact);
    request.headers().set("grpc-timeout", "3600S");
    var outcome = PublicPort.outcome(request);
    request.end(CompactRequest.getDefaultInstance());
    eventually("the leader has the call", () -> !timeouts.isEmpty());
    port.timers.fire(Duration.ofHours(1));
    assertThat(await(outcome).status()).isEqualTo(GrpcStatus.DEADLINE_EXCEEDED);
    assertThat(await(outcome).message()).contains("same token");
    assertThat(Duration.ofNanos(GrpcTimeout.nanos(timeouts.get(0))))
        .isBetween(Duration.ofMinutes(59), Duration.ofHours(1));
  }

  @Test
  @Tag("long")
  void aLeaderThatStopsIsGivenUp() throws Exception {
    port.close();
    port = open(Principals.of(List.of()), LeaderProxy.LEADER_WAIT_MS);
    blockingLeader(request -> block(Long.MAX_VALUE));
    var outcome = port.call(ObservationServiceGrpcClient.Query, QueryRequest.getDefaultInstance());
    assertThat(outcome.status()).isEqualTo(GrpcStatus.UNAVAILABLE);
  }

  @Test
  @Tag("long")
  void aBusyLeaderIsAwaitedWhileItsHeartbeatsArrive() throws Exception {
    heartbeatsArrive();
    blockingLeader(request -> {
      block(KeepAlive.TIMEOUT_MS + 1_000);
      RawStatus.end(request, GrpcStatus.NOT_FOUND, "from the leader", Map.of());
    });
    assertThat(compact().status()).isEqualTo(GrpcStatus.NOT_FOUND);
  }

  @Test
  void aReadGoesOnToTheNewLeaderWhenTheOldOneHangsOrEnds() throws Exception {
    int next = leader().member().internalPort();
    blockingLeader(request -> {
      leadership.leads(FakeLeadership.member("n3", next));
      block(Long.MAX_VALUE);
    });
    var hung = port.call(ObservationServiceGrpcClient.Query, QueryRequest.getDefaultInstance());
    assertThat(hung.status()).isEqualTo(GrpcStatus.OK);
    leader(request -> {
      leadership.leads(FakeLeadership.member("n3", next));
      request.connection().close();
    });
    var ended = port.call(ObservationServiceGrpcClient.Query, QueryRequest.getDefaultInstance());
    assertThat(ended.status()).isEqualTo(GrpcStatus.OK);
  }

  @Test
  void aSlowLeaderHoldsALargePutBack() throws Exception {
    leader();
    Promise<Void> gate = Promise.promise();
    port.node.gate = gate.future();
    GrpcClientRequest<PutRequest, PutResponse> request =
        port.request(ObservationServiceGrpcClient.Put);
    var outcome = PublicPort.outcome(request);
    var written = new AtomicLong();
    int pieces = 96;
    int size = 256 * 1024;
    request.write(header());
    for (int i = 0; i < pieces; i++) {
      request.write(data(size)).onSuccess(sent -> written.addAndGet(size));
    }
    request.end();
    eventually("put begins", () -> port.node.puts.size() == 1);
    long before = port.plateau(written::get);
    // The windows of both streams, what the sockets hold, and a few frames between.
    assertThat(before).isLessThan(16 << 20);
    gate.complete();
    assertThat(await(outcome).status()).isEqualTo(GrpcStatus.OK);
    assertThat(port.node.puts.get(0).bytes).hasSize(pieces);
    assertThat(port.node.puts.get(0).bytes).allMatch(b -> b.length == size);
  }

  @Test
  void aSlowReaderHoldsTheLeaderBackAndNobodyElse() throws Exception {
    leader();
    port.node.columns = VariableDictionary.mesowest();
    port.node.batches =
        Collections.nCopies(10_000, RandomBatches.mesowest(new Random(1), 8_192, 0));
    GrpcClientRequest<QueryRequest, QueryResponse> request =
        port.request(ObservationServiceGrpcClient.Query);
    var paused =
        request.response().map(r -> (GrpcClientResponse<QueryRequest, QueryResponse>) r.pause());
    request.end(QueryRequest.getDefaultInstance());
    await(paused);
    FakeNode.Stream stream = port.node.streams.get(0);
    assertThat(port.plateau(stream.handedOut::get)).isLessThan(100);
    // Another client: the window of this one's connection is full of what it does not read.
    var other =
        await(
            io.vertx.grpc.client.GrpcClient.client(port.vertx)
                .request(port.address, ObservationServiceGrpcClient.Compact));
    assertThat(PublicPort.call(other, List.of(CompactRequest.getDefaultInstance())).status())
        .isEqualTo(GrpcStatus.OK);
    request.cancel();
    eventually("answer is closed", () -> stream.closed);
  }

  @Test
  void tenThousandTinyMessagesArriveInOrder() throws Exception {
    leader();
    int count = 10_000;
    var messages = new PutRequest[count + 1];
    messages[0] = header();
    for (int i = 0; i < count; i++) {
      messages[i + 1] = PutRequest.newBuilder().setData(ByteString.copyFromUtf8(i + "\n")).build();
    }
    var outcome = port.call(ObservationServiceGrpcClient.Put, messages);
    assertThat(outcome.status()).as(outcome.message()).isEqualTo(GrpcStatus.OK);
    List<byte[]> taken = port.node.puts.get(0).bytes;
    assertThat(taken).hasSize(count);
    for (int i = 0; i < count; i++) {
      assertThat(new String(taken.get(i), java.nio.charset.StandardCharsets.UTF_8))
          .isEqualTo(i + "\n");
    }
  }

  @Test
  void aThousandCallsShareOneConnection() throws Exception {
    var connections = Collections.newSetFromMap(new java.util.concurrent.ConcurrentHashMap<>());
    leader(request -> {
      connections.add(request.connection());
      request.endHandler(end -> trailersOnly(request, "0"));
    });
    var outcomes = new java.util.ArrayList<Future<?>>();
    for (int i = 0; i < 900; i++) {
      GrpcClientRequest<CompactRequest, CompactResponse> request =
          port.request(ObservationServiceGrpcClient.Compact);
      outcomes.add(PublicPort.outcome(request));
      request.end(CompactRequest.getDefaultInstance());
    }
    await(Future.all(outcomes));
    assertThat(connections).hasSize(1);
  }

  private static QueryRequest stale(long millis, int stations) {
    var selection = org.mesohub.proto.v1.Selection.newBuilder();
    for (int i = 0; i < stations; i++) {
      selection.addStations("STATION" + i);
    }
    return QueryRequest.newBuilder().setSelection(selection).setMaxStalenessMs(millis).build();
  }

  @Test
  void readsThatMayBeStaleAreAnsweredHereWhileThisNodeIsNewEnough() throws Exception {
    leader();
    for (long millis : new long[] {5_000, 4_999, 0, 60_000}) {
      var outcome = port.call(ObservationServiceGrpcClient.Query, stale(millis, 1));
      assertThat(outcome.status()).isEqualTo(GrpcStatus.OK);
      assertThat(outcome.trailers().get("mesohub-commit")).isEqualTo("42");
      assertThat(outcome.responses()).hasSize(2);
    }
    assertThat(port.here.queries).hasSize(2);
    assertThat(port.here.allowed).containsExactly(Duration.ofSeconds(5), Duration.ofSeconds(60));
    assertThat(port.node.queries).hasSize(2);
    assertThat(port.node.allowed).containsExactly(Duration.ofMillis(4_999));
  }

  @Test
  void aReadTooLongToLookAtGoesToTheLeaderWhole() throws Exception {
    leader();
    var outcome = port.call(ObservationServiceGrpcClient.Query, stale(60_000, 9_000));
    assertThat(outcome.status()).isEqualTo(GrpcStatus.OK);
    assertThat(port.here.queries).isEmpty();
    assertThat(port.node.queries.get(0).selection().stations()).hasSize(9_000);
  }

  @Test
  void staleReadsAreAnsweredWithoutALeaderAndTheirCallersChecked() throws Exception {
    port.close();
    port = open(TOKENS);
    assertThat(port.call(ObservationServiceGrpcClient.Query, stale(5_000, 1)).status())
        .isEqualTo(GrpcStatus.UNAUTHENTICATED);
    GrpcClientRequest<QueryRequest, QueryResponse> request =
        port.request(ObservationServiceGrpcClient.Query);
    request.headers().set("authorization", "Bearer r-secret");
    assertThat(PublicPort.call(request, List.of(stale(5_000, 1))).status())
        .isEqualTo(GrpcStatus.OK);
  }
}
