package org.mesohub.grpc.web;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.Base64;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC-Web response: the messages unchanged, then the trailers as a final frame (gRPC's
 * PROTOCOL-WEB).
 */
public final class GrpcWebResponse extends TranscodedResponse {
  public static final String TYPE = "application/grpc-web";

  /**
   * The base64 form, the only one that {@code XMLHttpRequest} exposes before the end. Each write is
   * padded separately, so that no byte waits for the next write.
   */
  static final String TEXT_TYPE = "application/grpc-web-text";

  private static final int BASE64_CHARS = 4;

  /** The flag byte of the trailer frame. */
  private static final byte TRAILERS = (byte) 0x80;

  private final boolean base64;

  GrpcWebResponse(HttpServerRequest request, boolean base64) {
    super(request);
    this.base64 = base64;
  }

  @Override
  Future<Void> messages(Buffer bytes) {
    send(encoded(bytes));
    return Future.succeededFuture();
  }

  @Override
  void begin(HttpServerResponse response, @Nullable String status) {
    response
        .setChunked(true)
        .putHeader("content-type", (base64 ? TEXT_TYPE : TYPE) + "+proto")
        .putHeader("access-control-allow-origin", "*");
  }

  @Override
  Future<Void> end(HttpServerResponse response, MultiMap trailers, boolean trailersOnly) {
    return response.end(encoded(trailerFrame(trailers)));
  }

  private static Buffer trailerFrame(MultiMap trailers) {
    var lines = new StringBuilder();
    trailers.forEach((name, value) ->
        lines.append(name.toLowerCase(Locale.ROOT)).append(": ").append(value).append("\r\n"));
    Buffer text = Buffer.buffer(lines.toString());
    return Buffer.buffer().appendByte(TRAILERS).appendInt(text.length()).appendBuffer(text);
  }

  /**
   * Decodes a base64 request body, which may consist of several padded pieces. Throws {@link
   * IllegalArgumentException} for invalid base64.
   */
  static Buffer decoded(Buffer text) {
    Buffer bytes = Buffer.buffer();
    int from = 0;
    for (int at = BASE64_CHARS; at <= text.length(); at += BASE64_CHARS) {
      if (text.getByte(at - 1) == '=') {
        bytes.appendBytes(Base64.getDecoder().decode(text.getBytes(from, at)));
        from = at;
      }
    }
    return bytes.appendBytes(Base64.getDecoder().decode(text.getBytes(from, text.length())));
  }

  private Buffer encoded(Buffer bytes) {
    return base64 ? Buffer.buffer(Base64.getEncoder().encode(bytes.getBytes())) : bytes;
  }
}
