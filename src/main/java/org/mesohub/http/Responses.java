package org.mesohub.http;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import org.mesohub.Internal;

/** Ways to end a response that are right for every method and version of HTTP. */
public final class Responses {
  /** HTTP/2's INTERNAL_ERROR: some clients take a reset with NO_ERROR for the end of the body. */
  private static final long INTERNAL_ERROR = 2;

  private Responses() {}

  @Internal
  public static boolean isHead(HttpServerRequest request) {
    return HttpMethod.HEAD.equals(request.method());
  }

  /** Sends a short body, or only its length for HEAD; over HTTP/2 Vert.x would send the bytes. */
  public static void end(HttpServerRequest request, Buffer body) {
    if (isHead(request)) {
      request.response().putHeader("content-length", Integer.toString(body.length())).end();
    } else {
      request.response().end(body);
    }
  }

  /** Sends a short text as UTF-8, or only its length for HEAD. */
  public static void end(HttpServerRequest request, String body) {
    end(request, Buffer.buffer(body));
  }

  /** Ends a response that has begun in such a way that the client sees an error. */
  public static void abort(HttpServerResponse response) {
    response.reset(INTERNAL_ERROR);
  }
}
