package org.mesohub.node;

import com.github.luben.zstd.util.Native;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.mesohub.node.host.BallastFile;
import org.mesohub.node.recovery.FolderAccess;
import org.mesohub.storage.placement.Room;
import org.mesohub.storage.store.DiskSpace;
import org.mesohub.support.disk.NativeLibraries;

/** Separates a full disk and missing permissions from damage when a node starts. Blocks. */
public final class StartupChecks {
  private StartupChecks() {}

  /** Makes space on a full disk; returns why the node must not start, if there is a reason. */
  public static Optional<String> prepare(Path data) {
    Optional<String> denied = FolderAccess.problem(data);
    if (denied.isPresent()) {
      return denied;
    }
    BallastFile.releaseIfFull(data);
    return compressionProblem(data);
  }

  /** Every chunk is compressed, so a node without zstd could neither store nor read. */
  private static Optional<String> compressionProblem(Path data) {
    NativeLibraries.fallBackTo(data.resolve(NativeLibraries.FOLDER));
    try {
      Native.load();
      return Optional.empty();
    } catch (LinkageError e) {
      return Optional.of(
          ("the library zstd cannot be loaded from the temporary folder %s or the data folder %s (%s)."
                  + " Name a writable folder that allows execution in -Djava.io.tmpdir")
              .formatted(
                  System.getProperty("java.io.tmpdir"),
                  data,
                  String.valueOf(e.getMessage()).lines().findFirst().orElse("")));
    }
  }

  /**
   * The message for a failed start. On a full disk it replaces the failure's, which may be a
   * consequence, such as a timeout, and advise a restore.
   */
  public static String explain(Path data, Throwable failure) {
    Path existing = data.toAbsolutePath();
    while (!Files.exists(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    return explain(data, failure, DiskSpace.of(existing).usableBytes());
  }

  static String explain(Path data, Throwable failure, long freeBytes) {
    if (freeBytes >= BallastFile.LOW_BYTES && !lackedSpace(failure)) {
      return String.valueOf(failure.getMessage());
    }
    return ("the disk of %s is full (%d KiB free); this is not damage. Free space there or enlarge"
            + " the disk, then start the node: it needs %d MiB for reads and deletions, and %d MiB"
            + " for 'mesohub delete --purge'")
        .formatted(data, freeBytes >> 10, BallastFile.BYTES >> 20, Room.FREE_BYTES_MIN >> 20);
  }

  private static boolean lackedSpace(Throwable failure) {
    for (Throwable t = failure; t != null; t = t.getCause()) {
      String message = String.valueOf(t.getMessage());
      if (message.contains("No space left on device") || message.contains("quota exceeded")) {
        return true;
      }
    }
    return false;
  }
}
