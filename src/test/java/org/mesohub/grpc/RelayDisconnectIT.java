package org.mesohub.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.impl.ConnectionBase;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A TCP reset of a connection with many relayed requests ends them all, without recursion. */
@Tag("long")
class RelayDisconnectIT {
  private static final int CALLS = 900;

  @ParameterizedTest
  @CsvSource({
    "/mesohub.v1.ObservationService/Put, leader, false",
    "/mesohub.v1.ObservationService/Put, client, false",
    "/mesohub.v1.ObservationService/Put, both, false",
    "/events, leader, true",
    "/events, client, false",
    "/events, client, true",
    "/events, both, true"
  })
  void every_stream_ends(String path, String lost, boolean answered) throws Exception {
    var leadership = new FakeLeadership();
    Set<Class<?>> uncaught = ConcurrentHashMap.newKeySet();
    try (var port =
        new PublicPort(
            Principals.of(List.of()),
            1,
            0,
            PortLimits.of(1L << 30),
            new RelayOptions("n2", leadership, age -> true, null))) {
      port.vertx.exceptionHandler(failure -> uncaught.add(failure.getClass()));
      List<HttpServerRequest> relayed = new CopyOnWriteArrayList<>();
      HttpServer leader =
          port.vertx.createHttpServer(
              new HttpServerOptions()
                  .setSoLinger(0)
                  .setHttp2RstFloodMaxRstFramePerWindow(2 * CALLS)
                  .setInitialSettings(new Http2Settings().setMaxConcurrentStreams(CALLS)));
      leader.requestHandler(request -> {
        if (answered) {
          request.response().write("begun");
        }
        relayed.add(request);
      });
      leadership.leads(
          FakeLeadership.member(
              "n1", PublicPort.await(leader.listen(0, "127.0.0.1")).actualPort()));
      HttpClient client =
          port.vertx.createHttpClient(
              new HttpClientOptions()
                  .setSoLinger(0)
                  .setProtocolVersion(HttpVersion.HTTP_2)
                  .setHttp2ClearTextUpgrade(false));
      var requests = new ArrayList<HttpClientRequest>();
      var ends = new ArrayList<Future<Void>>();
      for (int i = 0; i < CALLS; i++) {
        boolean grpc = path.endsWith("Put");
        HttpClientRequest request =
            PublicPort.await(
                client.request(
                    grpc ? HttpMethod.POST : HttpMethod.GET, port.port, "127.0.0.1", path));
        requests.add(request.exceptionHandler(broken -> {}));
        ends.add(
            request.response().compose(response -> response.exceptionHandler(broken -> {}).end()));
        if (grpc) {
          request.putHeader("content-type", "application/grpc").setChunked(true).sendHead();
        } else {
          request.end();
        }
      }
      PublicPort.eventually("all are relayed", () -> relayed.size() == CALLS);
      PublicPort.eventually(
          "responses have begun",
          () -> !answered || requests.stream().allMatch(one -> one.response().succeeded()));

      if (!lost.equals("client")) {
        reset(relayed.get(0).connection());
      }
      if (!lost.equals("leader")) {
        reset(requests.get(0).connection());
      }

      PublicPort.eventually(
          "the client's streams end", () -> ends.stream().allMatch(Future::isComplete));
      PublicPort.eventually(
          "the leader's streams end",
          () -> relayed.stream().allMatch(one -> one.response().closed()));
    }
    assertThat(uncaught).noneMatch(Error.class::isAssignableFrom);
  }

  /** Closes the socket below HTTP/2, which would send GOAWAY first. */
  private static void reset(HttpConnection connection) {
    ((ConnectionBase) connection).channelHandlerContext().close().syncUninterruptibly();
  }
}
