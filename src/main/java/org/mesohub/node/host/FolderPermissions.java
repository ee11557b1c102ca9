package org.mesohub.node.host;

import static java.nio.file.attribute.PosixFilePermission.OTHERS_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_WRITE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import org.mesohub.support.disk.Platform;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps other local users out of a data folder that the operator created, typically with mode 755.
 * The folder itself is left alone, as it may hold other things; the node's subfolders become
 * private. A folder that is closed to others and open to a group is taken as a deliberate choice.
 */
public final class FolderPermissions {
  private static final Logger LOG = LoggerFactory.getLogger(FolderPermissions.class);

  /** The subfolders that hold rows, objects or tokens. */
  private static final List<String> PRIVATE = List.of("mongo", "raft", "spill", "set-aside");

  private static final Set<PosixFilePermission> OWNER_ONLY =
      PosixFilePermissions.fromString("rwx------");

  private FolderPermissions() {}

  /** Blocks. What cannot be changed is logged: some volumes have fixed owners and modes. */
  public static void restrict(Path data) {
    if (!Platform.hasModes(data)) {
      return;
    }
    try {
      Set<PosixFilePermission> mode = Files.getPosixFilePermissions(data);
      if (!mode.contains(OTHERS_EXECUTE)) {
        return;
      }
      if (mode.contains(OTHERS_WRITE)) {
        LOG.warn("every local user can write to the data folder {}: run chmod o-rwx on it", data);
      }
      for (String name : PRIVATE) {
        Path folder = data.resolve(name);
        if (Files.isDirectory(folder)) {
          Files.setPosixFilePermissions(folder, OWNER_ONLY);
        }
      }
    } catch (IOException e) {
      LOG.warn(
          "other local users may be able to read the data folder {} ({}): run chmod o-rwx on it",
          data,
          e.toString());
    }
  }
}
