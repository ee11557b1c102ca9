package org.mesohub.api;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;

/**
 * The receiving end of a reverse tunnel connection, which is carried by a gRPC call. Callable from
 * any thread.
 */
public interface LinkEnd {
  /** Header with the percent-encoded id of the member at which a tunnel is to end. */
  String MEMBER_HEADER = "mesohub-member";

  /**
   * Writes bytes, in call order; one call at a time. Completes, on any thread, when more may be
   * written, and fails if this end is closed.
   */
  Future<Void> write(Buffer bytes);

  /** Closes the connection gracefully; idempotent. */
  void end();

  /** Aborts the connection without waiting, because the transport may be broken. */
  default void reset() {
    end();
  }

  /** Rejects the connection; idempotent. */
  default void refuse(ApiException cause) {
    end();
  }
}
