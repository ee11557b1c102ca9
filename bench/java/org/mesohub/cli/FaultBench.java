package org.mesohub.cli;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientRequest;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.api.config.HostPort;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.Scope;

/**
 * What peers that fail cost the clients of a node. Three are played: one is sound, one dies, one
 * comes to send a row a second and no end.
 */
final class FaultBench {
  private static final int SOUND = 0;
  private static final int TRICKLING = 1;
  private static final int DYING = 2;
  private static final int CALLS = 500;
  private static final int LATE_CALLS = 40;
  private static final int ASKING = 16;
  private static final int DEADLINE_MS = 1_000;

  private static volatile boolean trickles;

  private FaultBench() {}

  public static void main(String[] args) throws Exception {
    int port = Integer.getInteger("bench.node");
    int first = Integer.getInteger("bench.first");
    Vertx vertx = Vertx.vertx();
    HttpServer dying = null;
    for (int peer : new int[] {SOUND, TRICKLING, DYING}) {
      dying =
          vertx
              .createHttpServer()
              .requestHandler(request -> called(vertx, request, peer))
              .listen(first + peer, "127.0.0.1")
              .await(60, TimeUnit.SECONDS);
    }
    try (var node = new NodeClient(new HostPort("127.0.0.1", port), null, Duration.ofMinutes(1))) {
      while (FanOutBench.rows(node, Scope.SCOPE_AUTO) < 3) {
        Thread.sleep(100);
      }
      Thread.sleep(3_000);
      measure(node, Scope.SCOPE_AUTO);
      measure(node, Scope.SCOPE_LOCAL);
      FanOutBench.say("| what | p50, ms | p99, ms | greatest, ms |");
      FanOutBench.say("|---|---|---|---|");
      say("a row of each of 3 peers", measure(node, Scope.SCOPE_AUTO));
      dying.close().await(60, TimeUnit.SECONDS);
      Thread.sleep(5_000);
      say("the same, one of them dead for 5 s", measure(node, Scope.SCOPE_AUTO));
      say("a query of this cluster alone", measure(node, Scope.SCOPE_LOCAL));
      trickles = true;
      GrpcClient client = GrpcClient.client(vertx);
      var late = new double[LATE_CALLS];
      for (int i = 0; i < late.length; i++) {
        late[i] = ask(client, port);
      }
      say("a deadline of 1,000 ms, one peer sends a row a second", late);
      var stopped = new AtomicInteger();
      for (int i = 0; i < ASKING; i++) {
        Thread asking =
            new Thread(
                () -> {
                  while (stopped.get() == 0) {
                    ask(client, port);
                  }
                });
        asking.setDaemon(true);
        asking.start();
      }
      Thread.sleep(2_000);
      double[] beside = measure(node, Scope.SCOPE_LOCAL);
      stopped.set(1);
      say("a query of this cluster alone beside 16 clients that wait for that peer", beside);
    }
    System.exit(0);
  }

  private static void called(Vertx vertx, HttpServerRequest request, int peer) {
    if (!trickles || peer != TRICKLING || request.path().endsWith("/Digests")) {
      FanOutBench.called(vertx, request, peer);
      return;
    }
    request.endHandler(
        end -> {
          FanOutBench.begin(request.response());
          var second = new AtomicInteger();
          vertx.setPeriodic(
              1,
              1_000,
              timer -> {
                if (request.response().closed() || request.response().ended()) {
                  vertx.cancelTimer(timer);
                } else {
                  FanOutBench.row(request.response(), peer, second.getAndIncrement());
                }
              });
        });
  }

  private static double[] measure(NodeClient node, Scope scope) {
    var ms = new double[CALLS];
    for (int i = 0; i < CALLS; i++) {
      long began = System.nanoTime();
      FanOutBench.rows(node, scope);
      ms[i] = (System.nanoTime() - began) / 1e6;
    }
    return ms;
  }

  /** How long an answer takes that has a deadline, milliseconds. */
  private static double ask(GrpcClient client, int port) {
    long began = System.nanoTime();
    try {
      GrpcClientRequest<QueryRequest, QueryResponse> request =
          client
              .request(
                  SocketAddress.inetSocketAddress(port, "127.0.0.1"),
                  ObservationServiceGrpcClient.Query)
              .await(60, TimeUnit.SECONDS);
      request.timeout(DEADLINE_MS, TimeUnit.MILLISECONDS);
      request.end(FanOutBench.query(Scope.SCOPE_AUTO));
      request
          .response()
          .compose(
              response -> {
                response.handler(part -> {});
                return response.end();
              })
          .otherwiseEmpty()
          .await(60, TimeUnit.SECONDS);
    } catch (java.util.concurrent.TimeoutException e) {
      throw new IllegalStateException("no end after a minute", e);
    }
    return (System.nanoTime() - began) / 1e6;
  }

  private static void say(String what, double[] ms) {
    double[] sorted = ms.clone();
    Arrays.sort(sorted);
    FanOutBench.say(
        "| %s | %.1f | %.1f | %.1f |",
        what,
        sorted[sorted.length / 2],
        sorted[Math.min(sorted.length - 1, sorted.length * 99 / 100)],
        sorted[sorted.length - 1]);
  }
}
