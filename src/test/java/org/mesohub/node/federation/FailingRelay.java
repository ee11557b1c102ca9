package org.mesohub.node.federation;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import java.util.concurrent.atomic.AtomicInteger;
import org.mesohub.node.NodeFixture;

/**
 * A gRPC relay on loopback that fails one call of its choice. The stream of digests always passes.
 */
final class FailingRelay implements AutoCloseable {
  private static final String INTERNAL = "13";

  private final Vertx vertx = Vertx.vertx();
  private final HttpClient onward =
      vertx.createHttpClient(
          new HttpClientOptions()
              .setProtocolVersion(HttpVersion.HTTP_2)
              .setHttp2ClearTextUpgrade(false));
  private final HttpServer server;
  private final int target;

  /** The calls up to the one that fails; not positive for none. */
  private final AtomicInteger remaining = new AtomicInteger();

  private volatile boolean hasFailed;

  FailingRelay(int target) {
    this.target = target;
    this.server =
        NodeFixture.await(
            vertx.createHttpServer().requestHandler(this::relay).listen(0, "127.0.0.1"));
  }

  int port() {
    return server.actualPort();
  }

  /** Fails the nth call from now on, counted from 1. */
  void failCall(int n) {
    hasFailed = false;
    remaining.set(n);
  }

  /** Lets all calls pass again, and returns whether one was failed. */
  boolean disarm() {
    remaining.set(0);
    return hasFailed;
  }

  private void relay(HttpServerRequest request) {
    HttpServerResponse response = request.response().setChunked(true);
    if (!request.path().endsWith("/Digests")
        && remaining.getAndUpdate(n -> Math.max(0, n - 1)) == 1) {
      hasFailed = true;
      response
          .putHeader("content-type", "application/grpc")
          .putTrailer("grpc-status", INTERNAL)
          .end();
      return;
    }
    request.pause();
    onward
        .request(request.method(), target, "127.0.0.1", request.uri())
        .compose(call -> {
          call.headers().setAll(request.headers());
          response.closeHandler(closed -> call.reset());
          return call.send(request);
        })
        .onComplete(
            answer -> {
              response.headers().setAll(answer.headers());
              answer.handler(response::write).exceptionHandler(reset -> response.reset());
              answer.endHandler(end -> {
                response.trailers().setAll(answer.trailers());
                response.end();
              });
            },
            failure -> response.reset());
  }

  @Override
  public void close() {
    NodeFixture.await(vertx.close());
  }
}
