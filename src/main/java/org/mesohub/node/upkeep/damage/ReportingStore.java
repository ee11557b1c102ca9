package org.mesohub.node.upkeep.damage;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import org.mesohub.api.Damage;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.ChunkStore.Blob;
import org.mesohub.storage.store.StoreException;

/**
 * A store that reports failed reads to the {@link DamageMonitor}, and whose failures name what is
 * lost and the remedy.
 */
public record ReportingStore(ChunkStore store, DamageMonitor monitor)
    implements ChunkStore.Forwarding {
  @Override
  public Future<byte[]> get(ChunkId id) {
    return store
        .get(id)
        .recover(failure ->
            failure instanceof StoreException lost && StoreException.isDamage(lost)
                ? explained(id, lost)
                : Future.failedFuture(failure));
  }

  private Future<byte[]> explained(ChunkId id, StoreException failure) {
    Future<?> known = Future.succeededFuture();
    if (!monitor.isLost(id)) {
      monitor.suspect(id);
      known = refreshed();
    }
    return known.transform(done -> {
      String text = monitor.explain(id);
      return Future.failedFuture(
          new StoreException(
              failure.reason(),
              text != null
                  ? text
                  : failure.getMessage()
                      + "; 'mesohub status' lists lost chunks by day, 'mesohub repair' repairs them",
              failure));
    });
  }

  /** Storing a lost chunk again repairs it. */
  @Override
  public Future<Void> put(List<Blob> chunks) {
    return chunks.stream().map(Blob::id).noneMatch(monitor::isLost)
        ? store.put(chunks)
        : store.put(chunks).compose(stored -> refreshed().mapEmpty());
  }

  private Future<Damage> refreshed() {
    Context caller = Vertx.currentContext();
    return caller == null || !Context.isOnEventLoopThread()
        ? Future.fromCompletionStage(monitor.refresh())
        : Future.fromCompletionStage(monitor.refresh(), caller);
  }
}
