package org.mesohub.http.body;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A pull-based response body, produced one buffer at a time at the reader's pace. */
public interface BodySource {
  /** The size of the slices of a body that is already in memory or on disk. */
  int PART_BYTES = 64 * 1024;

  /**
   * Returns the next bytes, which may be empty, or null at the end. At most one call is in flight.
   * May fail as {@link Truncated}.
   */
  Future<@Nullable Buffer> next();

  /**
   * Ends a body that is incomplete but well-formed. The response ends normally instead of being
   * aborted, and is never cached.
   */
  final class Truncated extends RuntimeException {
    private static final long serialVersionUID = 1;

    public Truncated(Throwable cause) {
      super(cause.getMessage(), cause);
    }
  }

  /** The trailers; valid once {@link #next} has returned null. */
  default Map<String, String> trailers() {
    return Map.of();
  }

  /** The clusters known so far to be missing from the body, as a header value; empty for none. */
  default String incomplete() {
    return "";
  }

  /** The warnings about the body so far, as a header value; empty for none. */
  default String warning() {
    return "";
  }

  /** All notices so far, as a header value; empty for none. */
  default String notices() {
    return "";
  }

  /** Releases all resources; idempotent. */
  void close();

  /** Returns a body that also runs an action when it is closed. */
  static BodySource closing(BodySource body, Runnable close) {
    return new ForwardingBody(body) {
      @Override
      public void close() {
        body.close();
        close.run();
      }
    };
  }

  /**
   * Wraps a finished body. It is sliced because a connection accepts a buffer of any size, which
   * would defeat back-pressure.
   */
  static BodySource of(Buffer body) {
    return new BodySource() {
      private int offset;

      @Override
      public Future<@Nullable Buffer> next() {
        if (offset == body.length()) {
          return Future.succeededFuture(null);
        }
        int from = offset;
        offset = Math.min(body.length(), from + PART_BYTES);
        return Future.succeededFuture(body.slice(from, offset));
      }

      @Override
      public void close() {}
    };
  }
}
