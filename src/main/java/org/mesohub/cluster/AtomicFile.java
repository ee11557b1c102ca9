package org.mesohub.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.mesohub.disk.DurableFile;

/** The released interface of {@link DurableFile}. */
public final class AtomicFile {
  private AtomicFile() {}

  /** Replaces a file atomically and durably. */
  public static void write(Path file, ByteBuffer... content) throws IOException {
    DurableFile.write(file, content);
  }

  /** Syncs a folder, so that its directory entries are durable. */
  public static void syncFolder(Path folder) throws IOException {
    DurableFile.syncFolder(folder);
  }
}
