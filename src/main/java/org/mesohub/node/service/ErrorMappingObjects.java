package org.mesohub.node.service;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ObjectApi;
import org.mesohub.api.PeerOutcome;
import org.mesohub.query.local.ApiErrors;
import org.mesohub.storage.segment.ChunkId;

/** An {@code ObjectApi} decorator that translates failures to {@code ApiException}. */
record ErrorMappingObjects(ObjectApi objects) implements ObjectApi {
  private static <T extends @Nullable Object> Future<T> told(Supplier<Future<T>> call) {
    try {
      return call.get().recover(failure -> Future.failedFuture(ApiErrors.toApi(failure)));
    } catch (RuntimeException e) {
      return Future.failedFuture(ApiErrors.toApi(e));
    }
  }

  @Override
  public Future<Upload> put(Wanted object) {
    return told(() -> objects.put(object).map(ToldUpload::new));
  }

  @Override
  public Future<Reading> get(String id, long from, long to) {
    return told(() -> objects.get(id, from, to).map(ToldReading::new));
  }

  @Override
  public Future<Item> stat(String id) {
    return told(() -> objects.stat(id));
  }

  @Override
  public Future<Blocks> blocks(String id, @Nullable ChunkId hash, long first, long end) {
    return told(() -> objects.blocks(id, hash, first, end).map(ToldBlocks::new));
  }

  @Override
  public Future<Listing> list(Filter filter) {
    return told(() -> objects.list(filter).map(ToldListing::new));
  }

  @Override
  public Future<Item> delete(String id) {
    return told(() -> objects.delete(id));
  }

  private record ToldUpload(Upload upload) implements Upload {
    @Override
    public @Nullable Stored there() {
      return upload.there();
    }

    @Override
    public long durable() {
      return upload.durable();
    }

    @Override
    public void onDurable(LongConsumer listener) {
      upload.onDurable(listener);
    }

    @Override
    public Future<Void> bytes(byte[] data, int from, int length) {
      return told(() -> upload.bytes(data, from, length));
    }

    @Override
    public Future<Stored> commit(@Nullable ChunkId hash) {
      return told(() -> upload.commit(hash));
    }

    @Override
    public void close() {
      upload.close();
    }
  }

  private record ToldReading(Reading reading) implements Reading {
    @Override
    public Item object() {
      return reading.object();
    }

    @Override
    public Future<byte @Nullable []> next() {
      return told(reading::next);
    }

    @Override
    public void close() {
      reading.close();
    }
  }

  private record ToldBlocks(Blocks blocks) implements Blocks {
    @Override
    public Item object() {
      return blocks.object();
    }

    @Override
    public Future<@Nullable Part> next() {
      return told(blocks::next);
    }

    @Override
    public void close() {
      blocks.close();
    }
  }

  private record ToldListing(Listing listing) implements Listing {
    @Override
    public Future<@Nullable List<Item>> next() {
      return told(listing::next);
    }

    @Override
    public List<PeerOutcome> peers() {
      return listing.peers();
    }

    @Override
    public void close() {
      listing.close();
    }
  }
}
