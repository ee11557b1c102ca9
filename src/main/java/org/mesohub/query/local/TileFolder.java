package org.mesohub.query.local;

import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.mesohub.storage.scan.TileStore;
import org.mesohub.support.disk.Platform;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tile files of a node. They are not synced, because every read verifies a checksum and a lost
 * file is rebuilt. Thread-safe.
 */
final class TileFolder {
  private static final Logger LOG = LoggerFactory.getLogger(TileFolder.class);
  private static final Pattern NAME = Pattern.compile("[0-9a-f]{32}\\.([0-9a-f]{32}|keys|days)");
  private static final String PARTIAL = "building.tmp";

  private static final class Entry {
    final long size;
    volatile long usedNanos;

    Entry(long size, long usedNanos) {
      this.size = size;
      this.usedNanos = usedNanos;
    }
  }

  private final Path folder;
  private final LongSupplier nanos;
  private final Map<String, Entry> files = new ConcurrentHashMap<>();
  private boolean loaded;

  TileFolder(Path folder, LongSupplier nanos) {
    this.folder = folder;
    this.nanos = nanos;
  }

  /** Finds the files of an earlier process, at the first call. */
  synchronized void load() throws IOException {
    boolean isFirst = !loaded;
    loaded = true;
    if (!isFirst || !Files.isDirectory(folder)) {
      return;
    }
    Files.deleteIfExists(folder.resolve(PARTIAL));
    try (DirectoryStream<Path> paths = Files.newDirectoryStream(folder)) {
      for (Path path : paths) {
        String name = path.getFileName().toString();
        if (NAME.matcher(name).matches()) {
          files.put(name, new Entry(Files.size(path), nanos.getAsLong()));
        }
      }
    }
  }

  /** As {@link TileStore#size}. */
  long size(String file) {
    Entry entry = files.get(file);
    if (entry == null) {
      return -1;
    }
    entry.usedNanos = nanos.getAsLong();
    return entry.size;
  }

  Set<String> names() {
    return Collections.unmodifiableSet(files.keySet());
  }

  long bytes() {
    return files.values().stream().mapToLong(entry -> entry.size).sum();
  }

  byte[] read(String file, long position, int length) throws IOException {
    if (position + length > size(file)) {
      throw new EOFException("it is missing or truncated");
    }
    try (var in = new RandomAccessFile(folder.resolve(file).toFile(), "r")) {
      var bytes = new byte[length];
      in.seek(position);
      in.readFully(bytes);
      return bytes;
    }
  }

  synchronized void write(String file, TileStore.Content content) throws IOException {
    load();
    Platform.createPrivateFolder(folder);
    Path partial = folder.resolve(PARTIAL);
    try {
      try (var out = new BufferedOutputStream(Files.newOutputStream(partial))) {
        content.writeTo(out);
      }
      long size = Files.size(partial);
      Files.move(partial, folder.resolve(file), StandardCopyOption.ATOMIC_MOVE);
      files.put(file, new Entry(size, nanos.getAsLong()));
    } finally {
      Files.deleteIfExists(partial);
    }
  }

  /** Removes the files of all other periods, unless a running query may still be reading them. */
  void retain(Set<String> periods, Duration unused) {
    long now = nanos.getAsLong();
    files.forEach((file, entry) -> {
      if (!periods.contains(file.substring(0, file.indexOf('.')))
          && now - entry.usedNanos >= unused.toNanos()) {
        remove(file);
      }
    });
  }

  /** Removes the least recently used files, and returns whether there were too many. */
  boolean shrinkTo(long bytesMax) {
    record Use(String file, long size, long nanos) {}
    long excess = bytes() - bytesMax;
    if (excess <= 0) {
      return false;
    }
    Iterator<Use> oldest =
        files.entrySet().stream()
            .map(file -> new Use(file.getKey(), file.getValue().size, file.getValue().usedNanos))
            .sorted(Comparator.comparingLong(Use::nanos))
            .iterator();
    while (excess > 0 && oldest.hasNext()) {
      Use use = oldest.next();
      remove(use.file);
      excess -= use.size;
    }
    return true;
  }

  /** Returns whether the file was known. */
  boolean remove(String file) {
    if (files.remove(file) == null) {
      return false;
    }
    try {
      Files.deleteIfExists(folder.resolve(file));
    } catch (IOException e) {
      LOG.warn(
          "cannot delete the unused tile file {} ({}); delete it by hand",
          folder.resolve(file),
          e.toString());
    }
    return true;
  }
}
