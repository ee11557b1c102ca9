package org.mesohub.storage.scan.tile;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.function.LongConsumer;
import org.mesohub.storage.scan.TileStore;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPool;

/**
 * Reads, verifies and caches the parts of tile files. A file that fails is discarded, and the
 * caller gets an {@link UnreadableException}. The empty name stands for a column without cells.
 * Thread-safe.
 */
public final class TileReader {
  private static final int INDEX = -1;
  private static final int ENTRY_HEAP_BYTES = 160;

  /** Parts unused for this long are dropped, so that an idle node holds little. */
  private static final Duration IDLE_MAX = Duration.ofSeconds(60);

  /** A rebuilt file may number its sources differently, so the checksum identifies a tile. */
  private record Key(String file, int tile, int checksum) {}

  private record Cached(Object part, int heapBytes) {}

  /** A file could not be read, and was discarded. */
  public static final class UnreadableException extends IOException {
    private static final long serialVersionUID = 1;

    private UnreadableException(IOException cause) {
      super(cause.getMessage(), cause);
    }
  }

  private final TileStore store;
  private final Cache<Key, Cached> cache;

  @SuppressWarnings("unused") // see HeapPool.lend
  private final LongConsumer resize;

  public TileReader(TileStore store, long cacheBytes) {
    this.store = store;
    this.cache =
        Caffeine.newBuilder()
            .maximumWeight(cacheBytes)
            .weigher((Key key, Cached cached) -> ENTRY_HEAP_BYTES + cached.heapBytes)
            .expireAfterAccess(IDLE_MAX)
            .executor(Runnable::run)
            .scheduler(Scheduler.systemScheduler())
            .build();
    var eviction = cache.policy().eviction().orElseThrow();
    this.resize =
        HeapPool.PROCESS.lend(
            HeapPlan.TILE_CACHE, limit -> eviction.setMaximum(Math.min(cacheBytes, limit)));
  }

  public TileIndex index(String file) throws IOException {
    if (file.isEmpty()) {
      return TileIndex.ABSENT;
    }
    var key = new Key(file, INDEX, 0);
    Cached cached = cache.getIfPresent(key);
    if (cached == null) {
      SequenceReader in = footer(file);
      TileIndex index = TileIndex.read(file, in);
      int entries = index.tiles().size() + index.sources().size() + index.texts().size();
      cached = new Cached(index, 2 * in.position() + ENTRY_HEAP_BYTES * entries);
      cache.put(key, cached);
    }
    return (TileIndex) cached.part;
  }

  /** The index of a column's file, checked against that of the key file. */
  public TileIndex index(String file, TileIndex keys) throws IOException {
    TileIndex index = index(file);
    if (!file.isEmpty() && index.layout() != keys.layout()) {
      throw discard(file, new IOException("its blocks differ from those of the key file"));
    }
    return index;
  }

  public Tile tile(TileIndex index, int number) throws IOException {
    if (index.file().isEmpty()) {
      return Tile.ABSENT;
    }
    var key = new Key(index.file(), number, index.tiles().get(number).checksum());
    Cached cached = cache.getIfPresent(key);
    if (cached == null) {
      Tile tile = uncached(index, number);
      cached = new Cached(tile, tile.heapBytes());
      cache.put(key, cached);
    }
    return (Tile) cached.part;
  }

  /** Reads a tile that is needed only once. */
  public Tile uncached(TileIndex index, int number) throws IOException {
    if (index.file().isEmpty()) {
      return Tile.ABSENT;
    }
    TileIndex.Entry entry = index.tiles().get(number);
    try {
      byte[] bytes = store.read(index.file(), entry.position(), entry.length());
      if (Footer.checksum(bytes, 0, bytes.length) != entry.checksum()) {
        throw new IOException("checksum mismatch at byte " + entry.position());
      }
      return new Tile(bytes);
    } catch (IOException e) {
      throw discard(index.file(), e);
    }
  }

  public PeriodManifest manifest(String file) throws IOException {
    return PeriodManifest.read(footer(file));
  }

  /** To be called when a file has been replaced. */
  public void forget(String file) {
    cache.invalidate(new Key(file, INDEX, 0));
  }

  private SequenceReader footer(String file) throws IOException {
    try {
      return Footer.read(store, file);
    } catch (IOException e) {
      throw discard(file, e);
    }
  }

  private IOException discard(String file, IOException cause) {
    store.discard(file, cause);
    forget(file);
    return new UnreadableException(cause);
  }
}
