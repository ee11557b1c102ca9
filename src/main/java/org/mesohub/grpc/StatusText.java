package org.mesohub.grpc;

import io.vertx.grpc.client.GrpcClientResponse;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.NoticeCodec;
import org.mesohub.observation.notice.Notice;

/** Decodes the status message ({@code grpc-message}) of a call, for clients. */
public final class StatusText {
  /** Trailer of {@code PutFiles}: the position of the file that failed. No later one is stored. */
  public static final String FAILED_FILE = "mesohub-failed-file";

  /** Trailer of INVALID_ARGUMENT: the request is valid, but its input or result is too large. */
  public static final String TOO_LARGE = "mesohub-too-large";

  /** Trailer of a read that has only what leaves the organisation, as its request has asked. */
  public static final String OUTSIDE = "mesohub-outside";

  private StatusText() {}

  /** The notice of a failed call; null if it has none. Call it after the response has ended. */
  public static @Nullable Notice notice(GrpcClientResponse<?, ?> response) {
    return NoticeCodec.ofTrailer(trailer(response, NoticeCodec.TRAILER));
  }

  /** A trailer, which a response without messages has among its headers; null for none. */
  public static @Nullable String trailer(GrpcClientResponse<?, ?> response, String name) {
    String value = response.trailers().get(name);
    return value == null ? response.headers().get(name) : value;
  }

  /** The server's status message, or an empty string. Call it after the response has ended. */
  public static String of(GrpcClientResponse<?, ?> response) {
    return Objects.requireNonNullElse(response.statusMessage(), "");
  }

  /** Percent-decodes a status message; empty for null, and unchanged if malformed. */
  @Internal
  public static String decoded(@Nullable String encoded) {
    if (encoded == null) {
      return "";
    }
    try {
      return URLDecoder.decode(encoded.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      return encoded;
    }
  }
}
