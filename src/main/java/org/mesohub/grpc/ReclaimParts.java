package org.mesohub.grpc;

import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;
import org.mesohub.proto.v1.ReclaimPart;

/** The responses to one {@code LinkService.Reclaim}. Confined to one context. */
public interface ReclaimParts {
  /** Null at the end. One call at a time. */
  Future<@Nullable ReclaimPart> next();

  /** Idempotent. */
  void close();
}
