package org.mesohub.input.feed.follow;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.mesohub.UsageException;
import org.mesohub.support.disk.DurableFile;

/**
 * A folder with one checkpoint file per followed file, locked for one follower. A checkpoint is a
 * line of JSON and a line with its checksum. Write failures are unchecked: they are no data file's
 * fault and end the command.
 */
public final class CheckpointFolder implements AutoCloseable {
  private static final String LOCK = ".mesohub-follow";
  private static final String SUFFIX = ".checkpoint";
  private static final Gson JSON = new Gson();

  private final Path folder;
  private final FileChannel lock;

  private CheckpointFolder(Path folder, FileChannel lock) {
    this.folder = folder;
    this.lock = lock;
  }

  /** Another follower has locked the folder. */
  public static final class InUseException extends RuntimeException {
    private static final long serialVersionUID = 1;

    InUseException(String message) {
      super(message);
    }
  }

  /**
   * Creates the folder if necessary, and locks it.
   *
   * @throws UsageException when it cannot be written
   * @throws InUseException when another follower uses it
   */
  public static CheckpointFolder open(Path folder) {
    try {
      Path real = Files.createDirectories(folder).toRealPath();
      FileChannel lock =
          FileChannel.open(real.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      if (!tryLock(lock)) {
        lock.close();
        throw new InUseException(
            "another mesohub watch --follow keeps its offsets in "
                + folder
                + "; stop it, or choose another folder with --state");
      }
      return new CheckpointFolder(real, lock);
    } catch (IOException e) {
      throw new UsageException(
          "offsets cannot be kept in %s (%s); choose a writable folder with --state"
              .formatted(folder, e));
    }
  }

  private static boolean tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }

  /** Whether a file belongs to a store. */
  static boolean isCheckpoint(Path file) {
    return String.valueOf(file.getFileName()).endsWith(SUFFIX);
  }

  /** When following began, in microseconds since 1970. */
  long createdMicros() throws IOException {
    return Files.getLastModifiedTime(folder.resolve(LOCK)).to(TimeUnit.MICROSECONDS);
  }

  List<Checkpoint> load(Consumer<String> messages) throws IOException {
    var loaded = new ArrayList<Checkpoint>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*" + SUFFIX)) {
      for (Path file : files) {
        List<String> lines =
            new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList();
        try {
          if (lines.size() != 2 || !lines.get(1).equals(checksum(lines.get(0)))) {
            throw new JsonParseException("wrong checksum");
          }
          loaded.add(JSON.fromJson(lines.get(0), Checkpoint.class));
        } catch (JsonParseException e) {
          messages.accept(file + " is damaged; the file that it describes is put from its start");
          Files.delete(file);
        }
      }
    }
    return loaded;
  }

  private static String checksum(String json) {
    byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
    return Long.toHexString(FileBytes.sum(FileBytes.EMPTY_SUM, bytes, 0, bytes.length));
  }

  /** Replaces a checkpoint atomically and durably. */
  void save(Checkpoint checkpoint) {
    String json = JSON.toJson(checkpoint);
    ByteBuffer bytes = StandardCharsets.UTF_8.encode(json + "\n" + checksum(json) + "\n");
    Path next = folder.resolve(LOCK + ".tmp");
    try {
      DurableFile.replace(folder.resolve(checkpoint.id() + SUFFIX), next, bytes);
    } catch (IOException e) {
      throw new UncheckedIOException("offsets cannot be written to " + folder + ": " + e, e);
    }
    try {
      DurableFile.syncFolder(folder);
    } catch (IOException e) {
      // Some network file systems cannot sync a folder. An older checkpoint only repeats lines.
    }
  }

  void remove(Checkpoint checkpoint) {
    try {
      Files.deleteIfExists(folder.resolve(checkpoint.id() + SUFFIX));
    } catch (IOException e) {
      throw new UncheckedIOException("offsets cannot be removed from " + folder + ": " + e, e);
    }
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
