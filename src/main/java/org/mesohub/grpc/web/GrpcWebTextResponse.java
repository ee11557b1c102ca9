package org.mesohub.grpc.web;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC-Web response in base64, the only form that {@code XMLHttpRequest} exposes before the end.
 * Each write is padded separately, so that no byte waits for the next write.
 */
final class GrpcWebTextResponse extends TranscodedResponse {
  static final String TYPE = "application/grpc-web-text";

  private static final int CHARS = 4;

  GrpcWebTextResponse(HttpServerRequest request) {
    super(request);
  }

  /**
   * Decodes a request body, which may consist of several padded pieces. Throws {@link
   * IllegalArgumentException} for invalid base64.
   */
  static Buffer decoded(Buffer text) {
    Buffer bytes = Buffer.buffer();
    int from = 0;
    for (int at = CHARS; at <= text.length(); at += CHARS) {
      if (text.getByte(at - 1) == '=') {
        bytes.appendBytes(Base64.getDecoder().decode(text.getBytes(from, at)));
        from = at;
      }
    }
    return bytes.appendBytes(Base64.getDecoder().decode(text.getBytes(from, text.length())));
  }

  private static Buffer encoded(Buffer bytes) {
    return Buffer.buffer(Base64.getEncoder().encode(bytes.getBytes()));
  }

  @Override
  Future<Void> messages(Buffer bytes) {
    send(encoded(bytes));
    return Future.succeededFuture();
  }

  @Override
  void begin(HttpServerResponse response, @Nullable String status) {
    GrpcWebResponse.head(response, TYPE);
  }

  @Override
  Future<Void> end(HttpServerResponse response, MultiMap trailers, boolean trailersOnly) {
    return response.end(encoded(GrpcWebResponse.trailerFrame(trailers)));
  }
}
