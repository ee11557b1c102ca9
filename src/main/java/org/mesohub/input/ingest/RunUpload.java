package org.mesohub.input.ingest;

import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.input.ingest.buffer.ParallelChunkEncoder;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.catalog.AsideObjects;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.catalog.StoredObject;
import org.mesohub.storage.segment.ChunkEncoder;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.ChunkSummary;
import org.mesohub.storage.segment.DecimalCoding;
import org.mesohub.storage.segment.EncodedChunk;
import org.mesohub.storage.segment.Manifest;
import org.mesohub.storage.segment.Sorter;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.ChunkStore.Blob;

/**
 * Encodes a sorted run and uploads its chunks while rows are still being added. The result is a
 * manifest, or a single small chunk to inline in the log entry. Blocks for back-pressure from the
 * store. Holds leases on its chunks until {@link #release}.
 */
public final class RunUpload {
  /** Bytes buffered before they are sent to the store. */
  private static final int BATCH_BYTES = 4 << 20;

  private static final int BATCHES_IN_FLIGHT_MAX = 2;

  /** Longest wait for one batch to be durable, milliseconds. */
  private static final long PUT_TIMEOUT_MS = 30_000;

  /** Longest wait for the sweep of a chunk that is marked for GC but needed again. */
  private static final long COLLECT_TIMEOUT_MS = 30_000;

  private final ChunkStore store;
  private final Leases leases;
  private final Supplier<CatalogueState> catalogue;
  private final ParallelChunkEncoder encoder;
  private final List<ChunkSummary> summaries = new ArrayList<>();
  private final Set<ChunkId> leased = new HashSet<>();
  private final Deque<Future<Void>> inFlight = new ArrayDeque<>();
  private List<Blob> batch = new ArrayList<>();
  private int batchBytes;
  private @Nullable EncodedChunk first;
  private long bytes;

  /** For pages, and for rows that every member reads. It encodes on the calling thread. */
  public RunUpload(ChunkStore store, Leases leases, Supplier<CatalogueState> catalogue) {
    this(store, leases, catalogue, Runnable::run, DecimalCoding.AS_WRITTEN);
  }

  /**
   * @param workers threads that encode in parallel with the calling thread
   */
  public RunUpload(
      ChunkStore store,
      Leases leases,
      Supplier<CatalogueState> catalogue,
      Executor workers,
      DecimalCoding coding) {
    this.store = store;
    this.leases = leases;
    this.catalogue = catalogue;
    this.encoder = new ParallelChunkEncoder(workers, coding, this::onChunk);
  }

  /** Adds rows that follow those added before. */
  public void add(VersionBatch sorted) {
    encoder.add(sorted);
  }

  /** Adds an encoded chunk that follows those added before; only before any rows are added. */
  @Internal
  public void addEncoded(EncodedChunk chunk) {
    onChunk(chunk);
  }

  /** Encodes the pending rows as one chunk; {@link #finish} would split them between threads. */
  public void endChunk() {
    encoder.endChunk();
  }

  /**
   * Uploads the remaining rows. On return, every chunk is durable except an inlined one.
   *
   * @param inlineBytesMax largest chunk to inline in the log entry; 0 disables inlining
   * @return the run's manifest or inline chunk; null if there were no rows
   */
  public RunRef.@Nullable Body finish(int inlineBytesMax) {
    encoder.finish();
    EncodedChunk single = first;
    if (single == null) {
      return null;
    }
    if (summaries.size() == 1 && bytes <= inlineBytesMax) {
      return new RunRef.Body.Inline(single.summary().id(), single.bytes());
    }
    if (summaries.size() == 1) {
      enqueue(single);
    }
    byte[] manifest = new Manifest(List.of(summaries)).encode();
    ChunkId id = ChunkId.of(manifest);
    lease(id);
    batch.add(new Blob(id, manifest));
    settle();
    return new RunRef.Body.Stored(id);
  }

  /**
   * Adds a blob that is not part of the run, such as a station page; durable after {@link #settle}.
   */
  public ChunkId addPage(byte[] page) {
    ChunkId id = ChunkId.of(page);
    enqueue(id, page);
    return id;
  }

  /**
   * Adds chunks of versions that are not part of the run; durable after {@link #settle}.
   *
   * @return the objects that would keep them
   */
  public List<StoredObject> addAside(VersionBatch versions, long timeMicros) {
    var objects = new ArrayList<StoredObject>();
    var aside =
        new ChunkEncoder(
            chunk -> {
              enqueue(chunk);
              objects.add(AsideObjects.of(chunk, timeMicros));
            },
            0,
            DecimalCoding.AS_WRITTEN);
    aside.add(Sorter.sort(versions));
    aside.finish();
    return objects;
  }

  /** Flushes the buffered blobs and blocks until all uploads are durable. */
  public void settle() {
    flush();
    while (!inFlight.isEmpty()) {
      awaitOldest();
    }
  }

  /** Bytes of the chunks. */
  public long bytes() {
    return bytes;
  }

  public int chunks() {
    return summaries.size();
  }

  /** Releases the leases. Call it once the catalogue references the chunks, or never will. */
  public void release() {
    leases.release(leased);
    leased.clear();
  }

  /** Uploads a chunk, but defers the first one, which may be inlined if no other follows. */
  private void onChunk(EncodedChunk chunk) {
    summaries.add(chunk.summary());
    bytes += chunk.bytes().length;
    EncodedChunk deferred = first;
    if (deferred == null) {
      first = chunk;
      return;
    }
    if (summaries.size() == 2) {
      enqueue(deferred);
    }
    enqueue(chunk);
  }

  private void enqueue(EncodedChunk chunk) {
    enqueue(chunk.summary().id(), chunk.bytes());
  }

  private void enqueue(ChunkId id, byte[] content) {
    lease(id);
    batch.add(new Blob(id, content));
    batchBytes += content.length;
    if (batchBytes >= BATCH_BYTES) {
      flush();
    }
  }

  private void flush() {
    if (inFlight.size() == BATCHES_IN_FLIGHT_MAX) {
      awaitOldest();
    }
    inFlight.add(store.put(batch));
    batch = new ArrayList<>();
    batchBytes = 0;
  }

  private void awaitOldest() {
    Blocking.await(inFlight.remove(), PUT_TIMEOUT_MS, "the store");
  }

  private void lease(ChunkId id) {
    if (leased.add(id)) {
      leases.hold(id);
    }
    awaitRemoval(catalogue, id);
  }

  /** Blocks while a leased chunk is being garbage-collected; UNAVAILABLE after a timeout. */
  public static void awaitRemoval(Supplier<CatalogueState> catalogue, ChunkId id) {
    long deadline = System.nanoTime() + COLLECT_TIMEOUT_MS * 1_000_000;
    while (catalogue.get().condemned().contains(id)) {
      if (System.nanoTime() > deadline) {
        throw ApiException.unavailable(
            "chunk "
                + id
                + " is needed again but is being garbage-collected; try again in a minute");
      }
      Blocking.pause(10);
    }
  }
}
