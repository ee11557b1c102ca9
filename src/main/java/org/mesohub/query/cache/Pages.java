package org.mesohub.query.cache;

import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/**
 * A pull-based stream of encoded response messages. At most one {@link #next} in flight; futures
 * complete on the caller's Vert.x context.
 */
public interface Pages {
  /** The next messages; null at the end. */
  Future<@Nullable Page> next();

  /**
   * Once the end was reached: completes when the answer can be found where it is kept, if it is.
   */
  default Future<?> stored() {
    return Future.succeededFuture();
  }

  /** Stops and lets go of everything; idempotent. */
  void close();
}
