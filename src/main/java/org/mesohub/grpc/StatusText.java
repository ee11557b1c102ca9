package org.mesohub.grpc;

import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.common.GrpcHeaderNames;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;

/** The words that a call ended with, for clients. */
public final class StatusText {
  /** Trailer of {@code PutFiles}: the position of the file that failed. No later one is stored. */
  @Internal(shared = true)
  public static final String FAILED_FILE = "mesohub-failed-file";

  private StatusText() {}

  /**
   * The other side's words: in the headers when nothing else came, else in the trailers, which the
   * library leaves encoded. Empty when it said nothing. To be asked at the end of a response.
   */
  public static String of(GrpcClientResponse<?, ?> response) {
    String text = response.statusMessage();
    return text == null ? decoded(response.trailers().get(GrpcHeaderNames.GRPC_MESSAGE)) : text;
  }

  /** Words as they are written; empty for none. */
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
