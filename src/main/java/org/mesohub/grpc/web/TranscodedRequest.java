package org.mesohub.grpc.web;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import java.util.Locale;
import java.util.Set;
import org.mesohub.grpc.call.HeaderOverrideRequest;

/**
 * Presents a gRPC-Web or JSON request, over any HTTP version, as native gRPC to the local services
 * or the leader.
 */
class TranscodedRequest extends HeaderOverrideRequest {
  /** Transport and browser headers, which do not apply to the native call. */
  private static final Set<String> DROPPED_HEADERS =
      Set.of(
          "content-type",
          "content-length",
          "transfer-encoding",
          "connection",
          "keep-alive",
          "upgrade",
          "http2-settings",
          "expect",
          "accept",
          "accept-encoding",
          "cookie",
          "host");

  private final HttpServerResponse response;

  TranscodedRequest(HttpServerRequest request, TranscodedResponse transcoded) {
    this(request, headers(request), transcoded.response());
  }

  TranscodedRequest(HttpServerRequest request, MultiMap headers, HttpServerResponse response) {
    super(request, headers.set("content-type", "application/grpc+proto").set("te", "trailers"));
    this.response = response;
  }

  private static MultiMap headers(HttpServerRequest request) {
    MultiMap headers = MultiMap.caseInsensitiveMultiMap();
    request
        .headers()
        .forEach((name, value) -> {
          if (!DROPPED_HEADERS.contains(name.toLowerCase(Locale.ROOT)) && !name.startsWith(":")) {
            headers.add(name, value);
          }
        });
    return headers;
  }

  @Override
  public HttpVersion version() {
    return HttpVersion.HTTP_2;
  }

  @Override
  public HttpServerResponse response() {
    return response;
  }
}
