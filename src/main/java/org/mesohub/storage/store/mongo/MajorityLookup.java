package org.mesohub.storage.store.mongo;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.mongo.MongoClient;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.mesohub.storage.store.StoreException;

/**
 * Finds which ids are majority-committed on a MongoDB server, so that no failover rolls them back.
 *
 * <p>A majority read proves presence but not absence: the majority snapshot of a new primary can
 * lack acknowledged writes until its first own commit. An id is therefore absent only if a local
 * read misses it too. While the two disagree, the look-up waits.
 *
 * <p>A standalone server treats majority reads as local ones, so there a lookup can see a
 * concurrent put just before its journal flush.
 */
public record MajorityLookup(Vertx vertx, MongoClient client, long timeoutMs) {
  private static final long PAUSE_MS = 50;

  /** For at most {@link MongoChunkStore#LIST_MAX} ids, which fit into one response. */
  Future<List<String>> present(String collection, Collection<String> ids) {
    return present(collection, ids, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs));
  }

  private Future<List<String>> present(
      String collection, Collection<String> ids, long deadlineNanos) {
    return committed(collection, ids)
        // The driver retries its own reads once, after a failover, but not a raw command.
        .recover(failure -> committed(collection, ids))
        .compose(found ->
            hasOthers(collection, ids, found)
                .compose(pending ->
                    pending
                        ? retry(collection, ids, deadlineNanos)
                        : Future.succeededFuture(found)));
  }

  private Future<List<String>> retry(
      String collection, Collection<String> ids, long deadlineNanos) {
    if (System.nanoTime() - deadlineNanos < 0) {
      return vertx.timer(PAUSE_MS).compose(due -> present(collection, ids, deadlineNanos));
    }
    return Future.failedFuture(
        new StoreException(
            StoreException.Reason.UNAVAILABLE,
            "documents of "
                + collection
                + " have not reached a majority of the MongoDB replica set. Check its secondaries.",
            null));
  }

  /** A raw command, because the Vert.x client has no read concern per query. */
  private Future<List<String>> committed(String collection, Collection<String> ids) {
    JsonObject find =
        new JsonObject()
            .put("find", collection)
            .put("filter", MongoCommands.in(ids))
            .put("projection", new JsonObject().put(MongoCommands.ID, 1))
            .put("batchSize", ids.size())
            .put("singleBatch", true)
            .put("readConcern", new JsonObject().put("level", "majority"));
    return client
        .runCommand("find", find)
        .map(response ->
            response.getJsonObject("cursor").getJsonArray("firstBatch").stream()
                .map(document -> ((JsonObject) document).getString(MongoCommands.ID))
                .toList());
  }

  private Future<Boolean> hasOthers(String collection, Collection<String> ids, List<String> found) {
    Set<String> missing = new HashSet<>(ids);
    found.forEach(missing::remove);
    return missing.isEmpty()
        ? Future.succeededFuture(false)
        : client.count(collection, MongoCommands.in(missing)).map(count -> count > 0);
  }
}
