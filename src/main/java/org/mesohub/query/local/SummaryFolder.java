package org.mesohub.query.local;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.scan.SummaryStore;
import org.mesohub.support.disk.Platform;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Summaries of stations as gzip files. They are neither synced nor renamed into place, because
 * gzip's CRC and length reveal a torn file, and a lost one is rebuilt.
 */
public final class SummaryFolder implements SummaryStore {
  private static final Logger LOG = LoggerFactory.getLogger(SummaryFolder.class);
  private static final Pattern NAME =
      Pattern.compile("[0-9a-f]{64}(-[1-9][0-9]{0,8}-[0-9a-f]{64})?");
  private static final int BUFFER_BYTES = 16 << 10;

  private final Path folder;
  private final LongSupplier freeBytes;
  private final Set<String> names = ConcurrentHashMap.newKeySet();

  /** Guarded by this. */
  private boolean hasWarned;

  /**
   * Finds the files of an earlier process; blocks.
   *
   * @param freeBytes what the node may still store: 0 if it is full, negative if unknown
   */
  public SummaryFolder(Path folder, LongSupplier freeBytes) {
    this.folder = folder;
    this.freeBytes = freeBytes;
    if (!Files.isDirectory(folder)) {
      return;
    }
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      files.forEach(file -> names.add(file.getFileName().toString()));
    } catch (IOException e) {
      warn(e);
    }
    names.removeIf(name -> !NAME.matcher(name).matches());
  }

  @Override
  public Set<String> names() {
    return Collections.unmodifiableSet(names);
  }

  @Override
  public byte @Nullable [] read(String name) {
    if (!names.contains(name)) {
      return null;
    }
    try (InputStream file = Files.newInputStream(folder.resolve(name));
        var in = new GZIPInputStream(file, BUFFER_BYTES)) {
      return in.readAllBytes();
    } catch (IOException e) {
      LOG.debug("station summary {} is unreadable and will be rebuilt", name, e);
      remove(name);
      return null;
    }
  }

  @Override
  public synchronized void write(String name, byte[] content) {
    if (names.contains(name) || freeBytes.getAsLong() == 0) {
      return;
    }
    try {
      Platform.createPrivateFolder(folder);
      try (OutputStream file = Files.newOutputStream(folder.resolve(name));
          var out = new FastGzip(file)) {
        out.write(content);
      }
      names.add(name);
    } catch (IOException e) {
      warn(e);
      remove(name);
    }
  }

  private static final class FastGzip extends GZIPOutputStream {
    FastGzip(OutputStream out) throws IOException {
      super(out, BUFFER_BYTES);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }

  @Override
  public synchronized void remove(String name) {
    names.remove(name);
    try {
      Files.deleteIfExists(folder.resolve(name));
    } catch (IOException e) {
      warn(e);
    }
  }

  private synchronized void warn(IOException e) {
    if (!hasWarned) {
      LOG.warn(
          "cannot update the station summaries in {} ({}); no rows are lost, but stations are listed more slowly. Delete that folder, or check its permissions and the disk",
          folder,
          e.toString());
    }
    hasWarned = true;
  }
}
