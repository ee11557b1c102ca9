package org.mesohub.storage.store.engine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.store.StoreException;
import org.mesohub.support.disk.DurableFile;

/**
 * The folder of the embedded engine: one process at a time, one known format.
 *
 * <p>Holds {@code LOCK} (locked while open), {@code FORMAT} (one line, {@code mesohub-store 1}) and
 * the data file.
 */
public final class DataFolder implements AutoCloseable {
  /** Version of the layout of this folder and of the data file. */
  static final int FORMAT = 1;

  private static final String MAGIC = "mesohub-store";
  private static final String FORMAT_FILE = "FORMAT";
  private static final String LOCK_FILE = "LOCK";
  private static final String DATA_FILE = "store.mv";

  private final Path folder;
  private final FileChannel lockChannel;

  private DataFolder(Path folder, FileChannel lockChannel) {
    this.folder = folder;
    this.lockChannel = lockChannel;
  }

  /**
   * Locks the folder, made when absent; refuses one in use, of a newer format or of another
   * program.
   */
  public static DataFolder open(Path folder) {
    return open(folder, true);
  }

  /** Locks the folder whatever its format. */
  public static DataFolder lock(Path folder) {
    return open(folder, false);
  }

  /** What is wrong with the format file; fails for a folder in use or of a newer format. */
  public static Optional<String> formatProblem(Path folder) {
    if (!Files.exists(dataFile(folder)) && !Files.exists(folder.resolve(FORMAT_FILE))) {
      return Optional.empty();
    }
    lock(folder).close();
    Path file = folder.resolve(FORMAT_FILE);
    try {
      if (!Files.exists(file) || !readFormat(file).matches(MAGIC + " [0-9]{1,6}")) {
        return Optional.of(file + " is missing or damaged");
      }
      checkFormat(folder);
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String readFormat(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
  }

  public static void writeFormat(Path folder) throws IOException {
    DurableFile.replace(
        folder.resolve(FORMAT_FILE),
        folder.resolve(FORMAT_FILE + ".new"),
        StandardCharsets.UTF_8.encode(MAGIC + " " + FORMAT + "\n"));
  }

  public static Path dataFile(Path folder) {
    return folder.resolve(DATA_FILE);
  }

  private static DataFolder open(Path folder, boolean check) {
    try {
      Files.createDirectories(folder);
      FileChannel channel =
          FileChannel.open(
              folder.resolve(LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      try {
        lock(channel, folder);
        if (check) {
          checkFormat(folder);
        }
        return new DataFolder(folder, channel);
      } catch (IOException | RuntimeException e) {
        channel.close();
        throw e;
      }
    } catch (IOException e) {
      throw new StoreException(
          StoreException.Reason.UNAVAILABLE,
          "cannot open the data folder "
              + folder
              + ": "
              + e
              + ". Check that it exists on a writable disk and belongs to this user.",
          e);
    }
  }

  public Path dataFile() {
    return dataFile(folder);
  }

  /** Makes the names in the folder durable, once the data file exists. */
  public void syncNames() {
    try {
      DurableFile.syncFolder(folder);
    } catch (IOException e) {
      throw new StoreException(
          StoreException.Reason.UNAVAILABLE,
          "cannot sync the data folder " + folder + ": " + e + ". Check the disk.",
          e);
    }
  }

  @Override
  public void close() {
    try {
      lockChannel.close();
    } catch (IOException e) {
      throw new StoreException(
          StoreException.Reason.UNAVAILABLE, "cannot release the lock of " + folder + ": " + e, e);
    }
  }

  private static void lock(FileChannel channel, Path folder) throws IOException {
    @Nullable FileLock lock;
    try {
      lock = channel.tryLock();
    } catch (OverlappingFileLockException e) {
      lock = null;
    }
    if (lock == null) {
      throw new StoreException(
          StoreException.Reason.UNAVAILABLE,
          "the data folder "
              + folder
              + " is in use by another process. Stop that node, or give this one a folder of its own.",
          null);
    }
  }

  private static void checkFormat(Path folder) throws IOException {
    Path file = folder.resolve(FORMAT_FILE);
    if (!Files.exists(file)) {
      if (!isFresh(folder)) {
        throw foreign(
            folder,
            "contains unrelated files (no " + FORMAT_FILE + " file). Choose an empty folder.");
      }
      writeFormat(folder);
      return;
    }
    String found = readFormat(file);
    if (!found.matches(MAGIC + " [0-9]{1,6}")) {
      throw foreign(folder, "is not a Mesohub data folder. Choose another folder.");
    }
    int format = Integer.parseInt(found.substring(MAGIC.length() + 1));
    if (format > FORMAT) {
      throw foreign(
          folder,
          "has format %s, this release reads up to %s. Start the newer release that wrote it; if there was none, remove the damaged file %s."
              .formatted(format, FORMAT, FORMAT_FILE));
    }
  }

  private static boolean isFresh(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(path -> path.getFileName().toString())
          .allMatch(name -> name.equals(LOCK_FILE) || name.equals(FORMAT_FILE + ".new"));
    }
  }

  private static StoreException foreign(Path folder, String problem) {
    return new StoreException(
        StoreException.Reason.FOREIGN, "the data folder " + folder + " " + problem, null);
  }
}
