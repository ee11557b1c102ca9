package org.mesohub.input.objects;

import io.vertx.core.Future;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ObjectApi.Stored;
import org.mesohub.api.ObjectApi.Upload;
import org.mesohub.storage.segment.ChunkId;

/**
 * The upload of an object that already exists: its bytes are not needed.
 *
 * @param same whether the client has said that it has the same bytes; else its commit must
 */
record ExistingObjectUpload(Stored stored, boolean same) implements Upload {
  @Override
  public @Nullable Stored there() {
    return same ? stored : null;
  }

  @Override
  public long durable() {
    return stored.object().size();
  }

  @Override
  public void onDurable(LongConsumer listener) {}

  @Override
  public Future<Void> bytes(byte[] data, int from, int length) {
    return Future.succeededFuture();
  }

  @Override
  public Future<Stored> commit(@Nullable ChunkId hash) {
    if (hash == null) {
      return Future.failedFuture(
          ApiException.invalid(
              "hash: the object already exists; send the tree hash of its content to check that"
                  + " it is identical"));
    }
    return hash.equals(stored.object().hash())
        ? Future.succeededFuture(stored)
        : Future.failedFuture(UploadRecord.taken(stored.object()));
  }

  @Override
  public void close() {}
}
