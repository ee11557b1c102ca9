package org.mesohub.replication;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.mesohub.concurrent.Futures;
import org.mesohub.segment.ChunkId;
import org.mesohub.store.ChunkStore.Blob;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Restores a corrupt or missing local replica of a chunk. Thread-safe. */
final class ReplicaRestorer {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaRestorer.class);

  private final LocalChunks local;
  private final ReplicationCounters counters;
  private final Map<ChunkId, Future<Boolean>> underWay = new ConcurrentHashMap<>();

  ReplicaRestorer(LocalChunks local, ReplicationCounters counters) {
    this.local = local;
    this.counters = counters;
  }

  /** See {@link ReplicatedChunkStore#heal}; all who ask meanwhile share one fetch. */
  Future<Boolean> heal(ChunkId id, Supplier<Future<HedgedChunkRead.Found>> fetch) {
    Promise<Boolean> healed = Promise.promise();
    Future<Boolean> before = underWay.putIfAbsent(id, healed.future());
    if (before != null) {
      return before;
    }
    Futures.attempt(fetch)
        .compose(found -> restore(new Blob(id, found.bytes()), true))
        .map(true)
        .recover(failure -> unhealed(id, failure))
        .andThen(done -> underWay.remove(id))
        .onComplete(healed);
    return healed.future();
  }

  /** Others may have removed a chunk that is to go before this node does. */
  private Future<Boolean> unhealed(ChunkId id, Throwable failure) {
    if (local.isToGo(id)) {
      return Future.succeededFuture(true);
    }
    LOG.warn("corrupt chunk {} could not be repaired: {}", id, failure.getMessage());
    return Future.failedFuture(failure);
  }

  /** As {@link LocalChunks#restore}, counted and told. */
  Future<Boolean> restore(Blob chunk, boolean corrupt) {
    return Futures.attempt(() -> local.restore(chunk, corrupt))
        .onSuccess(
            stored -> {
              if (stored) {
                counters.readRepairs().increment();
                LOG.info(
                    "chunk {} was {} on this node and has been restored",
                    chunk.id(),
                    corrupt ? "corrupt" : "missing");
              }
            });
  }
}
