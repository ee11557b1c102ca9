package org.mesohub.support.disk;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;

/** Replaces files so that a power cut leaves the old content or the new, never a part. */
public final class DurableFile {
  /** Suffix of the temporary file of {@link #write}; one that a crash left can be deleted. */
  public static final String UNFINISHED = ".tmp";

  /** Largest single transfer: a channel copies it to a direct buffer, which its thread caches. */
  public static final int PIECE_BYTES = 1 << 20;

  private DurableFile() {}

  /** Replaces a file atomically, and syncs its folder. */
  public static void write(Path file, ByteBuffer... content) throws IOException {
    replace(file, file.resolveSibling(file.getFileName() + UNFINISHED), content);
    syncFolder(Objects.requireNonNull(file.toAbsolutePath().getParent()));
  }

  /**
   * Writes, syncs and renames {@code temporary}. The rename is durable after {@link #syncFolder}.
   */
  public static void replace(Path file, Path temporary, ByteBuffer... content) throws IOException {
    try {
      try (FileChannel out = FileChannel.open(temporary, CREATE, TRUNCATE_EXISTING, WRITE)) {
        for (ByteBuffer part : content) {
          while (part.hasRemaining()) {
            int length = Math.min(PIECE_BYTES, part.remaining());
            part.position(part.position() + out.write(part.slice(part.position(), length)));
          }
        }
        out.force(true);
      }
      Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      if (Files.isRegularFile(temporary)) {
        Files.delete(temporary);
      }
      throw e;
    }
  }

  /** Makes the names in a folder durable. */
  public static void syncFolder(Path folder) throws IOException {
    Platform.syncFolder(folder);
  }
}
