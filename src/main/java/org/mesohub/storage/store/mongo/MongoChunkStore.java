package org.mesohub.storage.store.mongo;

import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.ChunkStore.Blob;
import org.mesohub.storage.store.StoreException;
import org.mesohub.storage.store.StoreException.Reason;
import org.mesohub.support.concurrent.Batching;
import org.mesohub.support.concurrent.Futures;

/**
 * Chunks as documents {@code {_id: <64 hex digits>, b: <binary>, g: <number>}} of one collection.
 *
 * <p>The number is different for each time a chunk is stored, and a removal names the ones it has
 * seen: a removal that was given up may still be carried out by the database later, and must not
 * take what has been stored anew since.
 *
 * <p>Storing a chunk again leaves an intact document as it is and replaces a corrupt one; {@link
 * #replace} always writes it.
 *
 * <p>The id is hexadecimal text, because that sorts alike on every server and is readable in
 * shells. Reads and listings use local read concern on the primary: the hash verifies the content,
 * and a lagging majority snapshot would report an acknowledged chunk as lost.
 */
public final class MongoChunkStore implements ChunkStore {
  public static final String COLLECTION = "chunks";
  public static final String BYTES = "b";
  public static final String GENERATION = "g";

  /** Largest chunk taken. */
  public static final int CHUNK_BYTES_MAX = 2 << 20;

  /**
   * Chunks of one command, in bytes: well below the 16 MB of a document and the 48 MB of a message.
   */
  static final int BATCH_BYTES_MAX = 4 << 20;

  /** Documents or ids of one command. */
  static final int BATCH_COUNT_MAX = 1_000;

  /** Chunks removed by one command: the database reads them, and has to answer in time. */
  static final int REMOVED_MAX = 64;

  /** Ids that one listing returns at most. */
  static final int LIST_MAX = 100_000;

  /**
   * Smaller chunks are verified on the event loop: that takes less time than the way to a worker.
   */
  private static final int VERIFY_INLINE_BYTES_MAX = 32 << 10;

  private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

  private final MongoCommands database;
  private final @Nullable EngineChunks engine;
  private final WorkerExecutor verifiers;
  private final Supplier<Future<Void>> compactor;
  private final AtomicLong probes = new AtomicLong();

  /**
   * @param engine a shorter way to whole chunks of the same database; null where there is none
   */
  public MongoChunkStore(
      MongoCommands database,
      @Nullable EngineChunks engine,
      WorkerExecutor verifiers,
      Supplier<Future<Void>> compactor) {
    this.database = database;
    this.engine = engine;
    this.verifiers = verifiers;
    this.compactor = compactor;
  }

  @Override
  public Future<Void> put(List<Blob> chunks) {
    chunks.forEach(MongoChunkStore::checkLength);
    return Futures.oneByOne(
        Batching.bySize(chunks, chunk -> chunk.bytes().length, BATCH_BYTES_MAX, BATCH_COUNT_MAX),
        this::insert);
  }

  private Future<Void> insert(List<Blob> part) {
    EngineChunks near = engine;
    if (near != null && !near.isOpen() && part.size() > 1) {
      // The first chunk creates the collection; the others can then bypass the wire protocol.
      return insert(part.subList(0, 1)).compose(created -> insert(part.subList(1, part.size())));
    }
    if (near == null || !near.isOpen()) {
      return database
          .insertAbsentFinding(COLLECTION, part.stream().map(MongoChunkStore::document).toList())
          .compose(there ->
              Futures.oneByOne(there.stream().map(part::get).toList(), this::replaceIfCorrupt));
    }
    return database.run(
        "a write of " + part.size() + " documents to " + COLLECTION, () -> near.put(part));
  }

  /** A commit is about to rely on the document that was there already. */
  private Future<Void> replaceIfCorrupt(Blob chunk) {
    return get(chunk.id())
        .<Void>mapEmpty()
        .recover(failure ->
            StoreException.isDamage(failure) ? replace(chunk) : Future.failedFuture(failure));
  }

  @Override
  public Future<Void> replace(Blob chunk) {
    checkLength(chunk);
    return database.replace(COLLECTION, document(chunk));
  }

  private static void checkLength(Blob chunk) {
    int length = chunk.bytes().length;
    if (length > CHUNK_BYTES_MAX) {
      throw new IllegalArgumentException(
          "chunk " + chunk.id() + " has " + length + " bytes, at most " + CHUNK_BYTES_MAX);
    }
  }

  @Override
  public Future<byte[]> get(ChunkId id) {
    EngineChunks near = engine;
    if (near != null && near.isOpen()) {
      return database
          .run("a read of " + COLLECTION, () -> near.get(id))
          .compose(bytes -> bytes == null ? absent(id) : verified(id, bytes));
    }
    return database
        .find(COLLECTION, id.hex())
        .compose(document -> document == null ? absent(id) : verified(id, bytes(document)));
  }

  @Override
  public Future<Set<ChunkId>> present(Collection<ChunkId> ids) {
    Set<ChunkId> found = new HashSet<>();
    return Futures.oneByOne(
            parts(ids, BATCH_COUNT_MAX),
            part ->
                database
                    .present(COLLECTION, part)
                    .map(hits -> found.addAll(hits.stream().map(ChunkId::ofHex).toList()))
                    .mapEmpty())
        .map(found);
  }

  @Override
  public Future<Void> delete(Collection<ChunkId> ids) {
    return Futures.oneByOne(
        parts(ids, REMOVED_MAX),
        part ->
            database
                .values(COLLECTION, part, GENERATION)
                .compose(seen -> database.delete(COLLECTION, part, GENERATION, seen)));
  }

  @Override
  public Future<List<ChunkId>> list(@Nullable ChunkId after, int limit) {
    if (limit < 1 || limit > LIST_MAX) {
      throw new IllegalArgumentException("limit " + limit + " is not in 1.." + LIST_MAX);
    }
    return list(after == null ? "" : after.hex(), limit);
  }

  /** An id that is no hash is damage, and is passed over. */
  private Future<List<ChunkId>> list(String after, int limit) {
    return database
        .ids(COLLECTION, after, null, false, limit)
        .compose(ids -> {
          List<ChunkId> valid =
              ids.stream().filter(HASH.asMatchPredicate()).map(ChunkId::ofHex).toList();
          return valid.size() == ids.size() || ids.size() < limit
              ? Future.succeededFuture(valid)
              : list(ids.get(ids.size() - 1), limit - valid.size())
                  .map(more -> Stream.concat(valid.stream(), more.stream()).toList());
        });
  }

  /** MongoDB's estimate, which can be too low after a crash of the server. */
  @Override
  public Future<Long> count() {
    return database.size(COLLECTION);
  }

  @Override
  public Future<Void> compact() {
    return compactor.get();
  }

  @Override
  public Future<Void> probe() {
    long number = probes.incrementAndGet();
    JsonObject document = new JsonObject().put(MongoCommands.ID, "probe").put("n", number);
    return database
        .replace(IdentityClaim.COLLECTION, document)
        .compose(written -> database.find(IdentityClaim.COLLECTION, "probe"))
        .<Void>compose(found ->
            // A probe that ran at the same time may have replaced it.
            found != null && found.getLong("n") != null
                ? Future.succeededFuture()
                : Future.failedFuture(
                    new StoreException(
                        Reason.UNAVAILABLE,
                        "the database lost a document that it had acknowledged. Check its"
                            + " disk.",
                        null)))
        .recover(failure ->
            failure instanceof StoreException store && store.reason() == Reason.FULL
                ? database.find(IdentityClaim.COLLECTION, "probe").mapEmpty()
                : Future.failedFuture(failure));
  }

  private static JsonObject document(Blob chunk) {
    return new JsonObject()
        .put(MongoCommands.ID, chunk.id().hex())
        .put(BYTES, new JsonObject().put("$binary", chunk.bytes()))
        .put(GENERATION, ThreadLocalRandom.current().nextLong());
  }

  private static byte @Nullable [] bytes(JsonObject document) {
    return document.getValue(BYTES) instanceof JsonObject binary
        ? binary.getBinary("$binary")
        : null;
  }

  private Future<byte[]> verified(ChunkId id, byte @Nullable [] bytes) {
    if (bytes == null) {
      return Future.failedFuture(corrupt(id));
    }
    Future<ChunkId> hashed =
        bytes.length <= VERIFY_INLINE_BYTES_MAX
            ? Future.succeededFuture(ChunkId.of(bytes))
            : verifiers.executeBlocking(() -> ChunkId.of(bytes), false);
    return hashed.compose(
        hash -> hash.equals(id) ? Future.succeededFuture(bytes) : Future.failedFuture(corrupt(id)));
  }

  private static Future<byte[]> absent(ChunkId id) {
    return Future.failedFuture(
        new StoreException(Reason.NOT_FOUND, "chunk " + id + " is not stored on this node", null));
  }

  private static StoreException corrupt(ChunkId id) {
    return new StoreException(
        Reason.CORRUPT,
        "chunk " + id + " is corrupt: its content does not match its hash. Check the disk",
        null);
  }

  private static List<List<String>> parts(Collection<ChunkId> ids, int countMax) {
    return Batching.of(ids.stream().map(ChunkId::hex).distinct().toList(), countMax);
  }
}
