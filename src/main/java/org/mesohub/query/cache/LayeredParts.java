package org.mesohub.query.cache;

import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;

/** Parts that were used here lately, in front of a store that has more and is further away. */
public final class LayeredParts implements PartStore {
  private final HeapParts near;
  private final PartStore far;

  public LayeredParts(HeapParts near, PartStore far) {
    this.near = near;
    this.far = far;
  }

  @Override
  public Future<byte @Nullable []> get(String key) {
    return near.get(key)
        .compose(part ->
            part != null
                ? Future.succeededFuture(part)
                : far.get(key)
                    .onSuccess(fetched -> {
                      if (fetched != null) {
                        near.put(key, fetched);
                      }
                    }));
  }

  @Override
  public Future<Void> put(String key, byte[] part) {
    near.put(key, part);
    return far.put(key, part);
  }

  @Override
  public Held held() {
    return new Held(near.held().bytes(), near.held().evictions(), far.held().failures());
  }

  @Internal
  @Override
  public List<String> problems() {
    return far.problems();
  }

  @Override
  public void close() {
    near.close();
    far.close();
  }
}
