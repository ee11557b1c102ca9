package org.mesohub.grpc.web;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A binary gRPC-Web response: the messages unchanged, then the trailers as a final frame (gRPC's
 * PROTOCOL-WEB).
 */
public final class GrpcWebResponse extends TranscodedResponse {
  public static final String TYPE = "application/grpc-web";

  /** The flag byte of the trailer frame. */
  private static final byte TRAILERS = (byte) 0x80;

  GrpcWebResponse(HttpServerRequest request) {
    super(request);
  }

  @Override
  Future<Void> messages(Buffer bytes) {
    send(bytes);
    return Future.succeededFuture();
  }

  @Override
  void begin(HttpServerResponse response, @Nullable String status) {
    head(response, TYPE);
  }

  static void head(HttpServerResponse response, String type) {
    response
        .setChunked(true)
        .putHeader("content-type", type + "+proto")
        .putHeader("access-control-allow-origin", "*");
  }

  @Override
  Future<Void> end(HttpServerResponse response, MultiMap trailers, boolean trailersOnly) {
    return response.end(trailerFrame(trailers));
  }

  static Buffer trailerFrame(MultiMap trailers) {
    var lines = new StringBuilder();
    trailers.forEach(
        (name, value) ->
            lines.append(name.toLowerCase(Locale.ROOT)).append(": ").append(value).append("\r\n"));
    Buffer text = Buffer.buffer(lines.toString());
    return Buffer.buffer().appendByte(TRAILERS).appendInt(text.length()).appendBuffer(text);
  }
}
