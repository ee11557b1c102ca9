package org.mesohub.query.local;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.DecodedChunk;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.Manifest;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPool;

/**
 * Chunks and manifests of the store, opened and kept on the heap for a while, chunks with what was
 * decoded of them. Content never changes under an id, so nothing is ever invalidated; entries leave
 * by size, after a minute without use, and when compaction has replaced them.
 *
 * <p>Chunks have two tiers, because an opened chunk weighs several times as much as its bytes and
 * decoded columns. Those may take three quarters of the memory, and opened chunks get what is left.
 */
public final class CachedChunks implements ChunkSource {
  /** Longest wait for one chunk, milliseconds. */
  private static final long GET_TIMEOUT_MS = 15_000;

  /** Entries unused for this long are dropped, so that an idle node holds little. */
  private static final Duration IDLE_MAX = Duration.ofSeconds(60);

  /** What an opened manifest weighs beside its chunks, bytes: an estimate per chunk named. */
  private static final int MANIFEST_BYTES_PER_CHUNK = 600;

  /** What an opened chunk weighs beside its bytes: its header. */
  private static final int HEADER_BYTES = 4_096;

  /** What an opened chunk keeps of the places of its rows, bytes a row. */
  private static final int PLACES_BYTES_PER_ROW = 13;

  /** Decoded parts of a chunk are weighed anew when they have grown by this much, bytes. */
  private static final int GROWTH_BYTES = 2 << 10;

  /** What an entry weighs beside its bytes, with growth that is not weighed yet. */
  private static final int ENTRY_BYTES = 512 + GROWTH_BYTES;

  /** Parts of a block beside its columns for which a {@link DecodedChunk} has a reference. */
  private static final int KEY_PARTS = 4;

  /**
   * An entry.
   *
   * @param weight bytes on the heap
   * @param grown bytes of these that came after it was opened
   */
  private record Opened<T>(T value, int weight, int grown) {
    Opened(T value, int weight) {
      this(value, weight, 0);
    }
  }

  /** A chunk with what readers decoded of it. */
  private static final class Kept {
    final byte[] bytes;
    final DecodedChunk decoded;

    /** Saves opening it again while a reader still holds it, or just after it was fetched. */
    private volatile WeakReference<Chunk> last;

    Kept(byte[] bytes, Chunk chunk, DecodedChunk decoded) {
      this.bytes = bytes;
      this.decoded = decoded;
      this.last = new WeakReference<>(chunk);
    }

    Chunk open() {
      Chunk chunk = last.get();
      if (chunk == null) {
        chunk = Chunk.open(bytes);
        last = new WeakReference<>(chunk);
      }
      return chunk;
    }
  }

  private final ChunkStore store;
  private volatile long heapBytesMax;
  private final AsyncCache<ChunkId, Opened<Kept>> chunks;
  private final Cache<ChunkId, Opened<Chunk>> openChunks;
  private final AsyncCache<ChunkId, Opened<Manifest>> manifests;
  private final AsyncCache<ChunkId, Opened<byte[]>> pages;

  @SuppressWarnings("unused") // see HeapPool.lend
  private final LongConsumer resize;

  /**
   * @param heapBytesMax heap that cached chunks may take, bytes; manifests take up to a quarter of
   *     it beside, pages of objects half of that
   */
  public CachedChunks(ChunkStore store, long heapBytesMax) {
    this.store = store;
    this.chunks = cache().buildAsync();
    this.openChunks = cache().build();
    this.manifests = cache().buildAsync();
    this.pages = cache().buildAsync();
    this.resize =
        HeapPool.PROCESS.lend(HeapPlan.CHUNK_CACHE, limit -> resize(Math.min(heapBytesMax, limit)));
  }

  private void resize(long bytes) {
    heapBytesMax = bytes;
    limit(chunks.synchronous(), decodedBytesMax());
    limit(manifests.synchronous(), bytes / 4);
    limit(pages.synchronous(), bytes / 8);
    limitOpenChunks();
  }

  private static void limit(Cache<ChunkId, ?> cache, long bytes) {
    cache.policy().eviction().orElseThrow().setMaximum(Math.max(1, bytes));
  }

  private static Caffeine<ChunkId, Opened<?>> cache() {
    return Caffeine.newBuilder()
        .maximumWeight(1)
        .weigher((ChunkId id, Opened<?> opened) -> opened.weight)
        .expireAfterAccess(IDLE_MAX)
        // Its upkeep is short, and handing it to another thread costs more than it does.
        .executor(Runnable::run)
        // Without it entries would stay until somebody used the cache again.
        .scheduler(Scheduler.systemScheduler());
  }

  @Override
  public Manifest manifest(ChunkId id) {
    return await(manifestFuture(id), id);
  }

  @Override
  public byte[] page(ChunkId id) {
    return await(load(pages, id, bytes -> new Opened<>(bytes, bytes.length + 64)), id);
  }

  @Override
  public Chunk chunk(ChunkId id) {
    return opened(id, await(chunkFuture(id), id));
  }

  private Chunk opened(ChunkId id, Kept kept) {
    Opened<Chunk> known = openChunks.getIfPresent(id);
    if (known != null) {
      return known.value;
    }
    Chunk chunk = kept.open();
    int weight = chunk.heapBytes() + HEADER_BYTES + PLACES_BYTES_PER_ROW * chunk.rows();
    limitOpenChunks();
    openChunks.put(id, new Opened<>(chunk, weight));
    return chunk;
  }

  private void limitOpenChunks() {
    limit(openChunks, heapBytesMax - weight(chunks.synchronous()));
  }

  @Override
  public Chunk inline(ChunkId id, byte[] bytes) {
    return opened(
        id,
        await(
            chunks.get(id, (key, executor) -> CompletableFuture.completedFuture(open(key, bytes))),
            id));
  }

  @Override
  public @Nullable DecodedChunk decoded(ChunkId id) {
    CompletableFuture<Opened<Kept>> known = chunks.getIfPresent(id);
    return known == null || !known.isDone() || known.isCompletedExceptionally()
        ? null
        : known.join().value.decoded;
  }

  @Override
  public long decodedBytesMax() {
    return heapBytesMax - heapBytesMax / 4;
  }

  private Opened<Kept> open(ChunkId id, byte[] bytes) {
    Chunk chunk = Chunk.open(bytes);
    int references = chunk.blocks() * (chunk.columns().size() + KEY_PARTS);
    int weight = bytes.length + ENTRY_BYTES + Integer.BYTES * references;
    var grown = new AtomicInteger();
    var decoded = new DecodedChunk(chunk, more -> grow(id, grown.addAndGet(more), more));
    return new Opened<>(new Kept(bytes, chunk, decoded), weight);
  }

  /** Lets the cache know what decoded parts weigh, now and then. */
  private void grow(ChunkId id, int grown, int more) {
    if (grown / GROWTH_BYTES == (grown - more) / GROWTH_BYTES) {
      return;
    }
    chunks
        .synchronous()
        .asMap()
        .computeIfPresent(
            id,
            (key, opened) -> {
              int opening = opened.weight - opened.grown;
              return new Opened<>(opened.value, opening + grown, grown);
            });
    limitOpenChunks();
  }

  @Override
  public void prefetch(List<ChunkId> ids) {
    ids.forEach(this::chunkFuture);
  }

  @Override
  public void forget(List<ChunkId> ids) {
    chunks.synchronous().invalidateAll(ids);
    openChunks.invalidateAll(ids);
  }

  @Override
  public void prefetchManifests(List<ChunkId> ids) {
    ids.forEach(this::manifestFuture);
  }

  /** Counts as a use of those manifests of a state that are cached; reads none. */
  void keepManifests(CatalogueState state) {
    for (DayEntry day : state.days().values()) {
      for (RunRef run : day.runs()) {
        if (run.body() instanceof RunRef.Body.Stored stored) {
          var unused = manifests.getIfPresent(stored.manifest());
        }
      }
    }
  }

  /** Bytes of chunks on the heap now, an estimate. */
  public long heapBytes() {
    return weight(chunks.synchronous()) + weight(openChunks);
  }

  private static long weight(Cache<ChunkId, ?> cache) {
    return cache.policy().eviction().map(e -> e.weightedSize().orElse(0)).orElse(0L);
  }

  private CompletableFuture<Opened<Manifest>> manifestFuture(ChunkId id) {
    return load(
        manifests,
        id,
        bytes -> {
          Manifest manifest = Manifest.decode(bytes);
          int named = manifest.runs().stream().mapToInt(List::size).sum();
          return new Opened<>(manifest, 256 + named * MANIFEST_BYTES_PER_CHUNK);
        });
  }

  private CompletableFuture<Opened<Kept>> chunkFuture(ChunkId id) {
    return load(chunks, id, bytes -> open(id, bytes));
  }

  private <T> CompletableFuture<Opened<T>> load(
      AsyncCache<ChunkId, Opened<T>> cache, ChunkId id, Function<byte[], Opened<T>> open) {
    return cache.get(
        id, (key, executor) -> store.get(key).map(open).toCompletionStage().toCompletableFuture());
  }

  private static <T> T await(CompletableFuture<Opened<T>> future, ChunkId id) {
    if (future.isDone() && !future.isCompletedExceptionally()) {
      return future.join().value;
    }
    try {
      return future.copy().orTimeout(GET_TIMEOUT_MS, TimeUnit.MILLISECONDS).join().value;
    } catch (CompletionException e) {
      if (e.getCause() instanceof java.util.concurrent.TimeoutException) {
        throw new ApiException(
            ApiException.Reason.UNAVAILABLE,
            "chunk " + id + " did not arrive within " + GET_TIMEOUT_MS + " ms; try again",
            e);
      }
      if (e.getCause() instanceof RuntimeException failure) {
        throw failure;
      }
      throw e;
    }
  }
}
