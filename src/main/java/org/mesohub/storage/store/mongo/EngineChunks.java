package org.mesohub.storage.store.mongo;

import com.mongodb.MongoException;
import de.bwaldvogel.mongo.bson.BinData;
import de.bwaldvogel.mongo.bson.Document;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore.Blob;
import org.mesohub.storage.store.engine.EngineBackend;
import org.mesohub.storage.store.engine.EngineCollection;
import org.mesohub.storage.store.engine.EngineHandler;
import org.mesohub.storage.store.engine.SyncBatcher;

/**
 * In-process access to the chunks of the embedded engine. It bypasses the wire protocol, which
 * copies each chunk half a dozen times; clients of the port see the same documents. Callable from
 * any thread.
 */
public final class EngineChunks {
  /** Documents of fewer bytes may stay in the store's cache, and are not shared with callers. */
  private static final int CACHED_BYTES_MAX = 128 << 10;

  private final EngineBackend backend;
  private final SyncBatcher commits;
  private final LongSupplier freeSpace;
  private final Supplier<Optional<String>> problem;
  private final String database;
  private final Executor threads;

  /** Looked up once: that takes a lock which commands hold, too, and event loops ask here. */
  private volatile @Nullable EngineCollection known;

  /**
   * @param freeSpace bytes free on the data disk
   * @param problem why the store no longer works, if so
   * @param threads the engine's own
   */
  public EngineChunks(
      EngineBackend backend,
      SyncBatcher commits,
      LongSupplier freeSpace,
      Supplier<Optional<String>> problem,
      String database,
      Executor threads) {
    this.backend = backend;
    this.commits = commits;
    this.freeSpace = freeSpace;
    this.problem = problem;
    this.database = database;
    this.threads = threads;
  }

  /** Whether there ever was a chunk: the first one has to come through the port. */
  boolean isOpen() {
    return collection() != null;
  }

  private @Nullable EngineCollection collection() {
    @Nullable EngineCollection found = known;
    if (found == null) {
      found =
          (EngineCollection)
              backend
                  .resolveDatabase(database)
                  .resolveCollection(MongoChunkStore.COLLECTION, false);
      known = found;
    }
    return found;
  }

  /** Stores those chunks that are not there; completes when all of them survive power loss. */
  Future<Void> put(List<Blob> chunks) {
    return onThread(durable -> {
      if (freeSpace.getAsLong() < EngineHandler.FREE_SPACE_MIN) {
        throw new MongoException(EngineHandler.OUT_OF_DISK_SPACE, EngineHandler.FULL);
      }
      commits.beginWrite();
      @Nullable Throwable failure = null;
      try {
        List<Document> documents = chunks.stream().map(EngineChunks::document).toList();
        backend.holding(() -> {
          opened().addAbsent(documents, MongoChunkStore.BYTES);
          return null;
        });
      } catch (RuntimeException | Error e) { // a write that began must end, whatever happens
        failure = e;
      }
      @Nullable Throwable early = failure;
      commits.finishWrite(late -> durable.complete(null, early != null ? early : late));
    });
  }

  /** Does something on a thread that nobody interrupts: an interrupt would close the file. */
  private <T extends @Nullable Object> Future<T> onThread(Consumer<Promise<T>> work) {
    Promise<T> promise = Promise.promise();
    threads.execute(() -> {
      try {
        work.accept(promise);
      } catch (RuntimeException | Error e) {
        promise.fail(e);
      }
    });
    return promise.future();
  }

  private static Document document(Blob chunk) {
    return new Document(MongoCommands.ID, chunk.id().hex())
        .append(MongoChunkStore.BYTES, new BinData(own(chunk.bytes())))
        .append(MongoChunkStore.GENERATION, ThreadLocalRandom.current().nextLong());
  }

  private static byte[] own(byte[] bytes) {
    return bytes.length > CACHED_BYTES_MAX ? bytes : bytes.clone();
  }

  /** What is stored as a chunk: null when nothing is, no bytes when that has none. */
  public Future<byte @Nullable []> get(ChunkId id) {
    return onThread(promise -> {
      @Nullable Document document = backend.holding(() -> opened().find(id.hex()));
      promise.complete(document == null ? null : bytes(document));
    });
  }

  private static byte[] bytes(Document document) {
    return document.get(MongoChunkStore.BYTES) instanceof BinData binary
        ? own(binary.getData())
        : new byte[0];
  }

  private EngineCollection opened() {
    EngineCollection collection = backend.isClosed() ? null : collection();
    if (collection == null) {
      throw new IllegalStateException(problem.get().orElse("the embedded store is closed"));
    }
    return collection;
  }
}
