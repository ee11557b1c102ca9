package org.mesohub.node.recovery;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.mesohub.support.disk.Platform;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a data folder closed between an I/O error and the next boot. Until then, the page cache may
 * show data that the disk never stored.
 *
 * <p>The mark is an empty file with the boot id in its name. It needs no sync, because it must last
 * only as long as that cache. The methods block.
 */
public final class DiskFailure {
  private static final Logger LOG = LoggerFactory.getLogger(DiskFailure.class);

  private DiskFailure() {}

  private static Optional<Path> mark(Path data) {
    return Platform.bootId().map(boot -> data.resolve("disk-failed-" + boot));
  }

  /** Marks the folder; returns false if that is impossible, so that a start is not refused. */
  public static boolean record(Path data) {
    Path mark = mark(data).orElse(null);
    if (mark == null) {
      return false;
    }
    try {
      Files.createFile(mark);
    } catch (FileAlreadyExistsException recorded) {
      return true;
    } catch (IOException e) {
      LOG.error(
          "{} cannot be created ({}); reboot the machine before you start the node",
          mark,
          e.toString());
      return false;
    }
    return true;
  }

  /** Throws IllegalStateException if the folder was marked since the machine booted. */
  public static void requireNone(Path data) {
    if (mark(data).filter(Files::exists).isPresent()) {
      throw new IllegalStateException(
          ("the disk of %s has had an I/O error, so the page cache may hold data that the disk"
                  + " lacks; repair or replace the disk, and reboot the machine")
              .formatted(data));
    }
  }
}
