package org.mesohub.query.tile;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.mesohub.query.TileStore;

/**
 * Reads, verifies and caches the parts of tile files. A file that fails is discarded, and the
 * caller gets an {@link IOException}. Thread-safe.
 */
public final class TileReader {
  private static final int INDEX = -1;
  private static final int INDEX_BYTES_MAX = 32 << 20;
  private static final int ENTRY_HEAP_BYTES = 160;

  /** Parts unused for this long are dropped, so that an idle node holds little. */
  private static final Duration IDLE_MAX = Duration.ofSeconds(60);

  private record Key(String file, int tile) {}

  private record Cached(Object part, int heapBytes) {}

  private final TileStore store;
  private final Cache<Key, Cached> cache;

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
  }

  public TileIndex index(String file) throws IOException {
    return (TileIndex) cached(new Key(file, INDEX), () -> loadIndex(file));
  }

  public Tile tile(TileIndex index, int number) throws IOException {
    return (Tile) cached(new Key(index.file(), number), () -> loadTile(index, number));
  }

  private interface Loader {
    Cached load() throws IOException;
  }

  private Object cached(Key key, Loader loader) throws IOException {
    Cached cached = cache.getIfPresent(key);
    if (cached == null) {
      try {
        cached = loader.load();
      } catch (IOException e) {
        store.discard(key.file, e);
        throw e;
      }
      cache.put(key, cached);
    }
    return cached.part;
  }

  private Cached loadIndex(String file) throws IOException {
    long end = store.size(file) - TileIndex.TRAILER_BYTES;
    if (end < 0) {
      throw new IOException("it is missing or truncated");
    }
    var trailer = ByteBuffer.wrap(store.read(file, end, TileIndex.TRAILER_BYTES));
    int length = trailer.getInt();
    if (length <= 0 || length > Math.min(end, INDEX_BYTES_MAX)) {
      throw new IOException("its index has an invalid length");
    }
    TileIndex index = TileIndex.read(verified(file, end - length, length, trailer.getInt()));
    if (!index.file().equals(file)) {
      throw new IOException("it has the content of " + index.file());
    }
    int entries = index.tiles().size() + index.sources().size() + index.texts().size();
    return new Cached(index, length + ENTRY_HEAP_BYTES * entries);
  }

  private Cached loadTile(TileIndex index, int number) throws IOException {
    TileIndex.Entry entry = index.tiles().get(number);
    var tile = new Tile(verified(index.file(), entry.position(), entry.length(), entry.checksum()));
    return new Cached(tile, tile.heapBytes());
  }

  private byte[] verified(String file, long position, int length, int checksum) throws IOException {
    byte[] bytes = store.read(file, position, length);
    if (TileIndex.checksum(bytes) != checksum) {
      throw new IOException("checksum mismatch at byte " + position);
    }
    return bytes;
  }
}
