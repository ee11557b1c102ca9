package org.mesohub.cluster.replication;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore.Blob;
import org.mesohub.support.concurrent.Futures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores a corrupt or missing local replica of a chunk. Thread-safe.
 *
 * <p>Its requests to other members are flagged and trigger no further repair; otherwise members
 * with only corrupt copies would query each other forever. The replacement is atomic, since a
 * delete and a put could remove what another repair has just stored.
 */
final class ReplicaRestorer {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaRestorer.class);

  private final LocalChunks local;
  private final ReplicationCounters counters;
  private final Map<ChunkId, Future<Boolean>> inFlight = new ConcurrentHashMap<>();

  ReplicaRestorer(LocalChunks local, ReplicationCounters counters) {
    this.local = local;
    this.counters = counters;
  }

  /** Implements {@link ReplicatedChunkStore#heal}; concurrent calls for an id share one fetch. */
  Future<Boolean> heal(ChunkId id, Supplier<Future<HedgedChunkRead.Found>> fetch) {
    Promise<Boolean> healed = Promise.promise();
    Future<Boolean> existing = inFlight.putIfAbsent(id, healed.future());
    if (existing != null) {
      return existing;
    }
    Futures.attempt(fetch)
        .compose(found -> restore(new Blob(id, found.bytes()), true))
        .map(true)
        .recover(failure -> onHealFailure(id, failure))
        .andThen(done -> inFlight.remove(id))
        .onComplete(healed);
    return healed.future();
  }

  /** Ignores the failure if the chunk is pending removal: others may have removed it first. */
  private Future<Boolean> onHealFailure(ChunkId id, Throwable failure) {
    if (local.isPendingRemoval(id)) {
      return Future.succeededFuture(true);
    }
    LOG.warn("corrupt chunk {} could not be repaired: {}", id, failure.getMessage());
    return Future.failedFuture(failure);
  }

  /** Calls {@link LocalChunks#restore}, and counts and logs a restored replica. */
  Future<Boolean> restore(Blob chunk, boolean corrupt) {
    return Futures.attempt(() -> local.restore(chunk, corrupt))
        .onSuccess(stored -> {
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
