package org.mesohub.node.backup.folder;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a scheduled backup from removing the generation that is being restored. Readers share the
 * lock, and removal needs it alone. Only folders with generations have it.
 */
public final class RemovalLock implements AutoCloseable {
  private final @Nullable FileChannel channel;

  private RemovalLock(@Nullable FileChannel channel) {
    this.channel = channel;
  }

  public static Path file(Path folder) {
    return folder.resolve(BackupFolder.GENERATIONS).resolve(".readers");
  }

  /** Waits for a removal in progress. Needs no write access. */
  public static RemovalLock forReading(Path folder) throws IOException {
    if (!Files.isReadable(file(folder))) {
      return new RemovalLock(null);
    }
    FileChannel channel = FileChannel.open(file(folder), StandardOpenOption.READ);
    try {
      channel.lock(0, Long.MAX_VALUE, true);
    } catch (IOException | OverlappingFileLockException e) {
      // A file system without locks must not prevent a restore, which verifies all that it reads.
    }
    return new RemovalLock(channel);
  }

  /** Null while the folder is being read. */
  static @Nullable RemovalLock forRemoving(Path folder) throws IOException {
    if (!Files.exists(file(folder))) {
      return new RemovalLock(null);
    }
    FileChannel channel = BackupFolder.tryLock(file(folder));
    return channel == null ? null : new RemovalLock(channel);
  }

  @Override
  public void close() throws IOException {
    if (channel != null) {
      channel.close();
    }
  }
}
