package org.mesohub.grpc.web;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.grpc.GrpcMetrics;
import org.mesohub.grpc.call.RawStatus;
import org.mesohub.http.Responses;

/** Sends the one response to a client of InfluxDB, which may precede the end of the request. */
final class InfluxReply {
  /** The release whose write API is served; some clients parse it. */
  private static final String VERSION = "1.8.10";

  private static final int HEADER_CHARS_MAX = 1_000;

  /** By status, the error codes of version 2. */
  private static final Map<Integer, String> CODES =
      Map.of(
          400, "invalid",
          401, "unauthorized",
          403, "forbidden",
          405, "method not allowed",
          413, "request too large",
          415, "unsupported media type",
          429, "too many requests",
          503, "unavailable");

  private final HttpServerRequest request;
  private final @Nullable GrpcMetrics metrics;
  private boolean sent;

  /**
   * @param metrics null if the request is not a write, and so is not counted
   */
  InfluxReply(HttpServerRequest request, @Nullable GrpcMetrics metrics) {
    this.request = request;
    this.metrics = metrics;
  }

  boolean isSent() {
    return sent;
  }

  /**
   * @param warning empty for none
   */
  void noContent(String warning) {
    if (!warning.isEmpty()) {
      header("X-Mesohub-Warning", warning);
    }
    send(204, GrpcMetrics.senderOutcome(204), null);
  }

  /** The response to {@code /health} and to a verbose ping. */
  void healthy() {
    results(JsonObject.of("name", "influxdb", "status", "pass", "version", VERSION));
  }

  void results(JsonObject body) {
    send(200, GrpcMetrics.senderOutcome(200), body);
  }

  /**
   * Reports a partial write with 400, on which Telegraf drops the batch instead of resending the
   * stored lines.
   */
  void partial(String text) {
    error(400, "partial", text);
  }

  void error(int status, String text) {
    // Telegraf's output for version 1 discards a batch after any 4xx.
    boolean mustRetry = status == 429 && "/write".equals(request.path());
    error(mustRetry ? 503 : status, GrpcMetrics.senderOutcome(status), text);
  }

  /** Version 1 reads {@code error}, version 2 {@code code} and {@code message}. */
  private void error(int status, String outcome, String text) {
    String code = CODES.getOrDefault(status, "internal error");
    header("X-Influxdb-Error", text);
    if (status == 401) {
      header("WWW-Authenticate", "Basic realm=\"mesohub\"");
    } else if (status == 429 || status == 503 || status == 504) {
      header("Retry-After", "1");
    }
    send(status, outcome, JsonObject.of("error", text, "code", code, "message", text));
  }

  private void header(String name, String text) {
    if (!request.response().headWritten()) {
      String truncated = text.substring(0, Math.min(text.length(), HEADER_CHARS_MAX));
      request.response().putHeader(name, truncated.replaceAll("[^ -~]", "?").strip());
    }
  }

  private void send(int status, String outcome, @Nullable JsonObject body) {
    sent = true;
    HttpServerResponse response = request.response();
    if (response.closed() || response.ended()) {
      return;
    }
    if (metrics != null) {
      metrics.sender(GrpcMetrics.INFLUX, outcome);
    }
    response
        .setStatusCode(status)
        .putHeader("X-Influxdb-Version", VERSION)
        .putHeader("X-Influxdb-Build", "Mesohub")
        .putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
    RawStatus.closeIfBodyWithheld(request);
    if (body == null) {
      response.end();
    } else {
      response.putHeader(HttpHeaders.CONTENT_TYPE, "application/json");
      Responses.end(request, body + "\n");
    }
    RawStatus.drain(request);
  }
}
