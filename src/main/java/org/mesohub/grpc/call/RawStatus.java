package org.mesohub.grpc.call;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.grpc.common.GrpcStatus;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.grpc.Statuses;

/**
 * Ends a gRPC call by writing its status directly to the HTTP stream, where no service is involved.
 */
public final class RawStatus {
  public static final String STATUS = "grpc-status";
  public static final String MESSAGE = "grpc-message";

  private RawStatus() {}

  /** Ends a call with the status of a failure, and drains the request. */
  public static void end(HttpServerRequest request, Throwable failure) {
    Statuses.Failure mapped = Statuses.of(failure);
    boolean retryable =
        failure instanceof ApiException e && e.reason() == ApiException.Reason.OVERLOADED;
    end(
        request,
        mapped.status(),
        mapped.description(),
        retryable ? Map.of(Call.RETRY_AFTER, Long.toString(Call.retryAfterMillis())) : Map.of());
  }

  /**
   * Ends a call with a status, in the trailers when the response has begun, and drains the request.
   * Without effect on a call that has ended.
   */
  public static void end(
      HttpServerRequest request, GrpcStatus status, String message, Map<String, String> trailers) {
    HttpServerResponse response = request.response();
    boolean begun = response.headWritten();
    // In Vert.x 5.2.3, ended() stays false after an end with trailers.
    if (!response.ended()
        && !response.closed()
        && !(begun && response.trailers().contains(STATUS))) {
      if (!begun) {
        response.putHeader("content-type", "application/grpc+proto");
      }
      var metadata = begun ? response.trailers() : response.headers();
      metadata.set(STATUS, Integer.toString(status.code));
      metadata.set(MESSAGE, StatusMessage.encode(message, request));
      trailers.forEach(metadata::set);
      response.end();
    }
    drain(request);
  }

  /** The status that a header names; UNKNOWN for none, or for a code that gRPC does not define. */
  public static GrpcStatus parse(@Nullable String code) {
    GrpcStatus known = code == null ? null : GrpcStatus.valueOf(Integer.parseInt(code));
    return known == null ? GrpcStatus.UNKNOWN : known;
  }

  /**
   * Instructs an HTTP/1 client to close its connection if it is refused while it awaits {@code 100
   * Continue}: its next request would be mistaken for the body.
   */
  public static void closeIfBodyWithheld(HttpServerRequest request) {
    if (request.version() != HttpVersion.HTTP_2 && request.headers().contains("expect")) {
      request.response().putHeader("connection", "close");
    }
  }

  public static void drain(HttpServerRequest request) {
    if (!request.isEnded()) {
      request.handler(bytes -> {});
      request.endHandler(end -> {});
      request.exceptionHandler(ignored -> {});
      request.resume();
    }
  }

  /** Percent-encodes a status message; see {@link StatusMessage}. */
  public static String encoded(String text) {
    return StatusMessage.encode(text, StatusMessage.BYTES_MAX);
  }
}
