package org.mesohub.support.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The differences between Linux, other POSIX systems and Windows. The methods block. */
public final class Platform {
  private static final boolean IS_WINDOWS = System.getProperty("os.name", "").startsWith("Windows");

  private static final Set<PosixFilePermission> PRIVATE_FOLDER =
      PosixFilePermissions.fromString("rwx------");
  private static final Set<PosixFilePermission> PRIVATE_FILE =
      PosixFilePermissions.fromString("rw-------");

  private static final Path LINUX_UPTIME = Path.of("/proc/uptime");
  private static final Path LINUX_BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

  private Platform() {}

  /** Whether the file system has POSIX owners and modes. Windows has access control lists. */
  public static boolean hasModes(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  /** The POSIX shell; empty on Windows. */
  public static Optional<String> shell() {
    return IS_WINDOWS ? Optional.empty() : Optional.of("/bin/sh");
  }

  /** Creates a folder that only its owner can open, and its parents. One that exists is kept. */
  public static void createPrivateFolder(Path folder) throws IOException {
    if (Files.exists(folder)) { // follows a link, which createDirectories did not before 17.0.14
      return;
    }
    Files.createDirectories(folder);
    if (hasModes(folder)) {
      Files.setPosixFilePermissions(folder, PRIVATE_FOLDER);
    } else {
      allowOnlyOwner(folder, EnumSet.of(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT));
    }
  }

  /** Creates an empty file that only its owner can read. Fails if it exists. */
  public static void createPrivateFile(Path file) throws IOException {
    if (hasModes(file)) {
      Files.createFile(file, PosixFilePermissions.asFileAttribute(PRIVATE_FILE));
    } else {
      allowOnlyOwner(Files.createFile(file), Set.of());
    }
  }

  /** Whether no ordinary user but its owner can read a file. Some file systems ignore modes. */
  public static boolean isPrivate(Path file) throws IOException {
    if (hasModes(file)) {
      return PRIVATE_FILE.containsAll(Files.getPosixFilePermissions(file));
    }
    AclFileAttributeView view = Files.getFileAttributeView(file, AclFileAttributeView.class);
    if (view == null) {
      return false;
    }
    UserPrincipal owner = view.getOwner();
    List<AclEntry> entries = view.getAcl();
    // A file without a list, as on FAT, is open to everybody.
    return !entries.isEmpty()
        && entries.stream()
            .filter(entry -> entry.type() == AclEntryType.ALLOW)
            .filter(entry -> entry.permissions().contains(AclEntryPermission.READ_DATA))
            .map(AclEntry::principal)
            .allMatch(reader -> reader.equals(owner) || reader.getName().endsWith("\\SYSTEM"));
  }

  private static void allowOnlyOwner(Path path, Set<AclEntryFlag> flags) throws IOException {
    AclFileAttributeView view = Files.getFileAttributeView(path, AclFileAttributeView.class);
    if (view != null) {
      view.setAcl(
          List.of(
              AclEntry.newBuilder()
                  .setType(AclEntryType.ALLOW)
                  .setPrincipal(view.getOwner())
                  .setPermissions(EnumSet.allOf(AclEntryPermission.class))
                  .setFlags(flags)
                  .build()));
    }
  }

  /**
   * Makes the names in a folder durable. Java cannot open a folder on Windows, where NTFS journals
   * the changes of names in order, and writes that journal with the next sync of any file.
   */
  static void syncFolder(Path folder) throws IOException {
    if (!IS_WINDOWS) {
      try (FileChannel channel = FileChannel.open(folder)) {
        channel.force(true);
      }
    }
  }

  /** When a file was last moved or changed; empty on Windows, where Java cannot tell. */
  public static Optional<FileTime> statusChanged(Path file) throws IOException {
    return file.getFileSystem().supportedFileAttributeViews().contains("unix")
        ? Optional.of((FileTime) Files.getAttribute(file, "unix:ctime"))
        : Optional.empty();
  }

  /** An id that changes when the machine boots, also seen from a container; only on Linux. */
  public static Optional<String> bootId() {
    try {
      return Optional.of(Files.readString(LINUX_BOOT_ID).strip());
    } catch (IOException notLinux) {
      return Optional.empty();
    }
  }

  /**
   * A clock that cannot be set, and that also runs while the machine sleeps, in nanoseconds. {@link
   * System#nanoTime} is such a clock on Windows, but stops during sleep on Linux.
   */
  public static long uptimeNanos() {
    try {
      return (long) (Double.parseDouble(Files.readString(LINUX_UPTIME).split(" ", 2)[0]) * 1e9);
    } catch (IOException | NumberFormatException notLinux) {
      return System.nanoTime();
    }
  }
}
