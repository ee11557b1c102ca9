package org.mesohub.http.body;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import org.jspecify.annotations.Nullable;

/** Compresses, for one client, a body that several share uncompressed. */
final class CompressedBody extends ForwardingBody {
  private final Vertx vertx;
  private final BodyEncoder encoder = new BodyEncoder(true);
  private boolean ended;
  private @Nullable Truncated truncation;

  CompressedBody(Vertx vertx, BodySource plain) {
    super(plain);
    this.vertx = vertx;
  }

  @Override
  public Future<@Nullable Buffer> next() {
    if (ended) {
      return truncation == null ? Future.succeededFuture(null) : Future.failedFuture(truncation);
    }
    return super.next()
        .compose(
            this::compress,
            failure -> {
              if (!(failure instanceof Truncated truncated)) {
                return Future.failedFuture(failure);
              }
              truncation = truncated;
              return compress(null);
            });
  }

  private Future<@Nullable Buffer> compress(@Nullable Buffer bytes) {
    ended = bytes == null;
    Buffer plain = bytes == null ? Buffer.buffer() : bytes;
    return vertx.executeBlocking(
        () -> encoder.encode(plain.getBytes(), plain.length(), bytes == null), false);
  }
}
