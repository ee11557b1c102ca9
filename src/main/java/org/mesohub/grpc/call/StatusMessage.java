package org.mesohub.grpc.call;

import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpServerRequest;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.mesohub.grpc.StatusText;

/**
 * Encodes the {@code grpc-message} of a failure so that it fits the client's limit on headers. A
 * longer one would reset the stream, and the client would get neither the message nor the status.
 */
public final class StatusMessage {
  /** Longest encoded message, in bytes: 8 KiB of UTF-8, however many of them need escaping. */
  public static final int BYTES_MAX = 24 << 10;

  /** The limit of common gRPC clients, assumed for a client that announces none. */
  private static final long DEFAULT_HEADER_BYTES = 8 << 10;

  /** Reserved for the other fields, each of which counts 32 bytes more than its name and value. */
  private static final int OTHER_FIELD_BYTES = 512;

  private static final String ELLIPSIS = "%E2%80%A6";
  private static final HexFormat ESCAPES = HexFormat.of().withPrefix("%").withUpperCase();

  private StatusMessage() {}

  /** Encodes a text to fit the header limit of a request's client. */
  static String encode(String text, HttpServerRequest request) {
    return encode(text, limit(request));
  }

  /** Truncates an encoded message from the leader to fit the header limit of a request's client. */
  public static String refit(String encoded, HttpServerRequest request) {
    int limit = limit(request);
    return encoded.length() <= limit ? encoded : encode(StatusText.decoded(encoded), limit);
  }

  /** Percent-encodes a text. One that is too long ends with an ellipsis after a whole character. */
  static String encode(String text, int bytesMax) {
    var out = new StringBuilder();
    int truncateAt = 0;
    for (int at = 0; at < text.length(); ) {
      int character = text.codePointAt(at);
      boolean first = at == 0;
      at += Character.charCount(character);
      if (isPlain(character) && !(character == ' ' && (first || at == text.length()))) {
        out.append((char) character);
      } else {
        ESCAPES.formatHex(out, Character.toString(character).getBytes(StandardCharsets.UTF_8));
      }
      if (out.length() > bytesMax) {
        return out.substring(0, truncateAt) + ELLIPSIS;
      }
      if (out.length() + ELLIPSIS.length() <= bytesMax) {
        truncateAt = out.length();
      }
    }
    return out.toString();
  }

  /** A plus sign is escaped because Vert.x clients decode it as a blank. */
  private static boolean isPlain(int character) {
    return character >= 0x20 && character < 0x7f && character != '%' && character != '+';
  }

  private static int limit(HttpServerRequest request) {
    if (Proxy.isProxyClass(request.response().getClass())) {
      return BYTES_MAX; // a transcoded response has its status in the body
    }
    long announced =
        request.connection().remoteSettings().getOrDefault(Http2Settings.MAX_HEADER_LIST_SIZE);
    long headers = announced >= Integer.MAX_VALUE ? DEFAULT_HEADER_BYTES : announced;
    return (int) Math.min(BYTES_MAX, headers - OTHER_FIELD_BYTES);
  }
}
