package org.mesohub.node.backup.folder;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.mesohub.support.disk.DurableFile;
import org.mesohub.support.disk.Platform;

/**
 * The changes that a backup makes to files. Each is atomic, and durable once its directory is
 * synced. Tests override them to crash at every step.
 */
public class DurableFiles {
  /** Suffix of a file that is being written. */
  static final String PART = ".part";

  public void write(Path file, byte[] bytes) throws IOException {
    DurableFile.replace(
        file, file.resolveSibling(file.getFileName() + PART), ByteBuffer.wrap(bytes));
  }

  /** Writes a file that only its owner can read, at any moment. */
  void writePrivate(Path file, byte[] bytes) throws IOException {
    Path part = file.resolveSibling(file.getFileName() + PART);
    Files.deleteIfExists(part);
    Platform.createPrivateFile(part);
    if (!Platform.isPrivate(part)) {
      Files.delete(part);
      throw new IOException(
          "its file system cannot keep secrets from other users; choose another, or omit --with-secrets");
    }
    write(file, bytes);
  }

  void sync(Path folder) throws IOException {
    DurableFile.syncFolder(folder);
  }

  void delete(Path file) throws IOException {
    Files.deleteIfExists(file);
  }
}
