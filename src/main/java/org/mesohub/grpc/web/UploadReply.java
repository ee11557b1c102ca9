package org.mesohub.grpc.web;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NoticeCodec;
import org.mesohub.grpc.GrpcMetrics;
import org.mesohub.grpc.call.RawStatus;
import org.mesohub.http.Responses;
import org.mesohub.observation.notice.Notice;

/** Sends the one response of an upload, which may precede the end of its body. */
final class UploadReply {
  private final HttpServerRequest request;
  private final GrpcMetrics metrics;
  private final long startedNanos = System.nanoTime();
  private boolean sent;

  UploadReply(HttpServerRequest request, GrpcMetrics metrics) {
    this.request = request;
    this.metrics = metrics;
  }

  boolean isSent() {
    return sent;
  }

  void error(int status, String text) {
    error(status, text, null);
  }

  void error(int status, String text, @Nullable Notice notice) {
    var body = new JsonObject().put("error", text);
    if (notice != null) {
      body.put("notice", new JsonObject(NoticeCodec.json(notice)));
    }
    send(status, body);
  }

  void send(int status, JsonObject body) {
    sent = true;
    HttpServerResponse response = request.response();
    if (response.closed() || response.ended()) {
      return;
    }
    response
        .setStatusCode(status)
        .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
        .putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
    if (status == 401) {
      // A browser would cover the page's token dialog with its own.
      if (!request.headers().contains(HttpHeaders.ORIGIN)) {
        response.headers().add("www-authenticate", "Basic realm=\"mesohub\"");
      }
      response.headers().add("www-authenticate", "Bearer");
    } else if (status == 429 || status == 503 || status == 504) {
      response.putHeader("retry-after", "1");
    }
    metrics.upload(status, System.nanoTime() - startedNanos);
    RawStatus.closeIfBodyWithheld(request);
    Responses.end(request, body + "\n");
    RawStatus.drain(request);
  }
}
