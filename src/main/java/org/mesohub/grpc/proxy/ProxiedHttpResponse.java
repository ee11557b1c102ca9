package org.mesohub.grpc.proxy;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.function.LongSupplier;
import org.mesohub.http.Outflow;
import org.mesohub.http.Responses;
import org.mesohub.http.StallWatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams the body of the leader's HTTP response to the client, with back-pressure. A stalled
 * client is disconnected here, since the leader may have finished sending long ago. Confined to one
 * event loop.
 */
final class ProxiedHttpResponse {
  private static final Logger LOG = LoggerFactory.getLogger(ProxiedHttpResponse.class);

  private final HttpServerRequest request;
  private final HttpServerResponse response;
  private final HttpClientResponse upstream;
  private final Outflow outflow;
  private final StallWatch stalls;
  private final Context context;
  private boolean stopped;

  /**
   * @param allowedMillis how long the client may leave the response unread at the current load
   */
  ProxiedHttpResponse(
      Vertx vertx,
      LongSupplier allowedMillis,
      HttpServerRequest request,
      Outflow outflow,
      HttpClientResponse upstream) {
    this.context = vertx.getOrCreateContext();
    this.outflow = outflow;
    this.request = request;
    this.response = request.response();
    this.upstream = upstream;
    this.stalls = new StallWatch(vertx, allowedMillis, outflow::sentBytes, this::abortStalled);
  }

  /** Starts streaming the body; the status and headers must already be set. */
  void start() {
    response.closeHandler(ignored -> stop());

    upstream.exceptionHandler(failure -> {
      LOG.debug("a proxied response was interrupted", failure);
      abort();
    });
    upstream.endHandler(end -> {
      upstream.trailers().forEach((name, value) -> response.putTrailer(name, value));
      response.end();
    });
    upstream.handler(this::write);
  }

  private void write(Buffer bytes) {
    outflow.write(bytes);
    if (outflow.isFull()) {
      upstream.pause();
      stalls.begin();
      outflow.onDrain(() -> {
        stalls.end();
        upstream.resume();
      });
    }
  }

  private void abortStalled(long stalledMillis) {
    LOG.info("{} cancelled: the client has not read for {} ms", request.path(), stalledMillis);
    abort();
  }

  private void abort() {
    if (stopped) {
      return;
    }
    stop();
    boolean unread = !response.ended() && outflow.isFull();
    Responses.abort(response);
    if (unread) {
      StallWatch.letGo(request.connection());
    }
  }

  /** Cancels the stream from the leader. */
  private void stop() {
    stopped = true;
    stalls.end();
    upstream.handler(null);
    upstream.endHandler(null);
    LeaderProxyClient.cancel(context, upstream.request());
  }
}
