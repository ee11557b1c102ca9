package org.mesohub.http.spool;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.admission.Shares;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A bounded set of {@link SpoolFile}s. Callers have shares of its space. Files without readers stay
 * for further range requests until they expire or their space is needed. Thread-safe.
 */
public final class Spool {
  private static final Logger LOG = LoggerFactory.getLogger(Spool.class);

  static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(2);

  /** Bounds the open file descriptors. */
  static final int FILES_MAX = 512;

  /** The spool takes at most this fraction of the free disk space, which puts need more. */
  private static final int FREE_SPACE_PARTS = 4;

  private static final int KEYS_MAX = 10_000;

  private final Path folder;
  private final Shares space;
  private final LongSupplier nanoTime;
  private final Cache<String, String> tags =
      Caffeine.newBuilder().maximumSize(KEYS_MAX).expireAfterAccess(Duration.ofHours(1)).build();

  /** Least recently used first. Guarded by this, like its values. */
  private final Map<SpoolFile, Use> files = new LinkedHashMap<>(16, 0.75f, true);

  private static final class Use {
    private final String caller;
    private long bytes;
    private int holders = 1;
    private long releasedNanos;

    Use(String caller) {
      this.caller = caller;
    }
  }

  public Spool(Path folder, long bytesMax, LongSupplier nanoTime) {
    this.folder = folder;
    this.space = new Shares(bytesMax);
    this.nanoTime = nanoTime;
  }

  /** An empty file, to be {@linkplain #release released}; null if there is no capacity. Blocks. */
  public @Nullable SpoolFile create(String caller) {
    try {
      var file = new SpoolFile(folder);
      synchronized (this) {
        if (files.size() < FILES_MAX || evictOne()) {
          files.put(file, new Use(caller));
          return file;
        }
      }
      file.close();
    } catch (IOException e) {
      LOG.warn("cannot create a spool file folder={}: {}", folder, e.toString());
    }
    return null;
  }

  /** Appends all bytes, or none if there is no space. Blocks. */
  public boolean append(SpoolFile file, byte[] bytes) {
    if (file.length() + bytes.length > fileBytesMax()
        || usedBytes() + bytes.length > folder.toFile().getUsableSpace() / FREE_SPACE_PARTS
        || !reserve(file, bytes.length)) {
      return false;
    }
    try {
      file.append(bytes);
      return true;
    } catch (IOException e) {
      LOG.warn("cannot write a spool file folder={}: {}", folder, e.toString());
      return false;
    }
  }

  private synchronized boolean reserve(SpoolFile file, long bytes) {
    Use use = files.get(file);
    if (use == null) {
      return false;
    }
    while (!space.tryTake(use.caller, bytes)) {
      if (!evictOne()) {
        return false;
      }
    }
    use.bytes += bytes;
    return true;
  }

  /**
   * Ends the writing. Returns the file that the caller holds from now on, which may be an equal
   * older one.
   */
  public synchronized SpoolFile seal(SpoolFile file, Map<String, String> headers) {
    Use use = Objects.requireNonNull(files.remove(file), "the file was released");
    file.seal(headers);
    SpoolFile equal = open(file.tag());
    files.put(file, use);
    if (equal == null) {
      return file;
    }
    delete(file);
    return equal;
  }

  /** The sealed file with a tag, to be {@linkplain #release released}; null when it is gone. */
  public synchronized @Nullable SpoolFile open(String tag) {
    SpoolFile file =
        files.keySet().stream()
            .filter(one -> !tag.isEmpty() && one.tag().equals(tag))
            .findFirst()
            .orElse(null);
    if (file != null) {
      Objects.requireNonNull(files.get(file)).holders++;
    }
    return file;
  }

  /** A file that is not sealed is deleted at once. */
  public synchronized void release(SpoolFile file) {
    Use use = files.get(file);
    if (use != null) {
      use.holders--;
      use.releasedNanos = nanoTime.getAsLong();
      if (file.tag().isEmpty()) {
        delete(file);
      }
    }
  }

  /** Maps a short key to a tag. The entry outlives the file. */
  public void remember(String key, String tag) {
    tags.put(key, tag);
  }

  /** The tag of a key; empty when there is none. */
  public String tagOf(String key) {
    return Objects.requireNonNullElse(tags.getIfPresent(key), "");
  }

  /** Deletes the files that have had no reader for two minutes. */
  public synchronized void sweep() {
    idle(IDLE_NANOS).toList().forEach(this::delete);
  }

  /** Deletes all files. */
  public synchronized void close() {
    List.copyOf(files.keySet()).forEach(this::delete);
  }

  /** The number of files that were not released, and therefore cannot expire. */
  @Internal
  public synchronized long heldFiles() {
    return files.values().stream().filter(use -> use.holders != 0).count();
  }

  public long usedBytes() {
    return space.taken();
  }

  /** The size of the largest possible file. */
  public long fileBytesMax() {
    return space.mostOfOne();
  }

  private boolean evictOne() {
    Optional<SpoolFile> oldest = idle(0).findFirst();
    oldest.ifPresent(this::delete);
    return oldest.isPresent();
  }

  private Stream<SpoolFile> idle(long nanosMin) {
    long now = nanoTime.getAsLong();
    return files.entrySet().stream()
        .filter(
            file -> file.getValue().holders == 0 && now - file.getValue().releasedNanos >= nanosMin)
        .map(Map.Entry::getKey);
  }

  private void delete(SpoolFile file) {
    Use use = Objects.requireNonNull(files.remove(file));
    space.give(use.caller, use.bytes);
    file.close();
  }
}
