package org.mesohub.node.recovery;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's own store as garbage collection sees it. Pinned chunks are neither listed nor deleted,
 * the newest checkpoint stays restorable, and every deletion is logged.
 *
 * @param beforeDelete completes when the newest checkpoint names no condemned chunk
 * @param sizes the lengths of those of some chunks that are stored
 */
record GuardedChunkStore(
    Vertx vertx,
    ChunkStore store,
    PinnedChunks pinned,
    Supplier<Future<Void>> beforeDelete,
    Function<Collection<ChunkId>, Future<List<Integer>>> sizes)
    implements ChunkStore.Forwarding {
  private static final Logger LOG = LoggerFactory.getLogger(GuardedChunkStore.class);

  @Override
  public Future<Void> delete(Collection<ChunkId> ids) {
    return beforeDelete
        .get()
        .compose(covered -> vertx.executeBlocking(pinned::now, false))
        .map(kept -> ids.stream().filter(id -> !kept.contains(id)).toList())
        .compose(garbage ->
            sizes
                .apply(garbage)
                .compose(lengths -> store.delete(garbage).map(deleted -> logged(lengths))));
  }

  private static @Nullable Void logged(List<Integer> lengths) {
    if (!lengths.isEmpty()) {
      long bytes = lengths.stream().mapToLong(Integer::longValue).sum();
      LOG.info(
          String.format(
              Locale.ROOT,
              "garbage collection deleted %,d chunks, %,d bytes",
              lengths.size(),
              bytes));
    }
    return null;
  }

  @Override
  public Future<List<ChunkId>> list(@Nullable ChunkId after, int limit) {
    return vertx
        .executeBlocking(pinned::now, false)
        .compose(kept -> fill(new ArrayList<>(), after, limit, kept));
  }

  /** A short page means the end of the listing, so pages are filled up. */
  private Future<List<ChunkId>> fill(
      List<ChunkId> listed, @Nullable ChunkId after, int limit, Set<ChunkId> kept) {
    return store
        .list(after, limit)
        .compose(page -> {
          page.stream()
              .filter(id -> !kept.contains(id))
              .limit(limit - listed.size())
              .forEach(listed::add);
          return page.size() < limit || listed.size() == limit
              ? Future.succeededFuture(listed)
              : fill(listed, page.getLast(), limit, kept);
        });
  }
}
