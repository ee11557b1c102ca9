package org.mesohub.storage.store;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.store.mongo.MongoCommands;
import org.mesohub.support.concurrent.Batching;
import org.mesohub.support.concurrent.Futures;

/**
 * The documents of catalogue checkpoints, {@code {_id: <name>, b: <binary>}}, in a collection of
 * their own. Threading and failures: as {@link ChunkStore}.
 */
public final class CheckpointStore {
  private static final String COLLECTION = "checkpoints";
  private static final String BYTES = "b";

  /** Two checkpoints of the largest catalogue have about a thousand. */
  private static final int DOCUMENTS_MAX = 100_000;

  /** Documents removed by one command: the database reads them. */
  private static final int REMOVED_MAX = 8;

  private final MongoCommands database;

  CheckpointStore(MongoCommands database) {
    this.database = database;
  }

  /** Stores a document durably, in place of one with its name. */
  public Future<Void> put(String name, byte[] bytes) {
    return database.replace(
        COLLECTION,
        new JsonObject()
            .put(MongoCommands.ID, name)
            .put(BYTES, new JsonObject().put("$binary", bytes)));
  }

  /** The bytes of a document, unverified; null when there is none. */
  public Future<byte @Nullable []> get(String name) {
    return database
        .find(COLLECTION, name)
        .map(document ->
            document != null && document.getValue(BYTES) instanceof JsonObject binary
                ? binary.getBinary("$binary")
                : null);
  }

  /** The names of all documents, ascending. */
  public Future<List<String>> names() {
    return database.ids(COLLECTION, "", null, false, DOCUMENTS_MAX);
  }

  /** Removes documents in the order given. */
  public Future<Void> delete(List<String> names) {
    return Futures.oneByOne(
        Batching.of(names, REMOVED_MAX), part -> database.delete(COLLECTION, part));
  }
}
