package org.mesohub.recovery;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;

/**
 * Gives the files that root creates in another user's folder to that user, when it is closed or the
 * process is interrupted. Files that root owned before are left alone: the folder may hold others,
 * and its owner could have linked to any. Does nothing for other users. Blocks.
 */
@Internal(shared = true)
public final class OwnerGuard implements Closeable {
  private static final int ROOT = 0;

  private final Path folder;
  private final @Nullable Owner owner;
  private final Set<Path> before;
  private final Thread onExit = new Thread(this::handOverOnExit, "mesohub-owner");

  private record Owner(int uid, int gid, String name) {}

  private OwnerGuard(Path folder, @Nullable Owner owner) throws IOException {
    this.folder = folder;
    this.owner = owner;
    this.before = owner == null ? Set.of() : ownedByRoot(folder);
  }

  /**
   * @param folder if it does not exist, its parent's owner applies
   * @param witnesses entries whose owner applies if the folder itself is root's, as a volume's
   *     mount point often is
   */
  public static OwnerGuard of(Path folder, String... witnesses) throws IOException {
    Path absolute = folder.toAbsolutePath().normalize();
    boolean applies =
        "root".equals(System.getProperty("user.name"))
            && absolute.getFileSystem().supportedFileAttributeViews().contains("unix");
    var guard = new OwnerGuard(absolute, applies ? owner(absolute, witnesses) : null);
    if (guard.owner != null) {
      Runtime.getRuntime().addShutdownHook(guard.onExit);
    }
    return guard;
  }

  private static @Nullable Owner owner(Path folder, String... witnesses) throws IOException {
    List<Path> candidates = new ArrayList<>();
    candidates.add(
        Files.exists(folder) || folder.getParent() == null ? folder : folder.getParent());
    Stream.of(witnesses).map(folder::resolve).forEach(candidates::add);
    for (Path path : candidates) {
      if (Files.exists(path) && (int) Files.getAttribute(path, "unix:uid") != ROOT) {
        return new Owner(
            (int) Files.getAttribute(path, "unix:uid"),
            (int) Files.getAttribute(path, "unix:gid"),
            Files.getOwner(path).getName());
      }
    }
    return null;
  }

  /**
   * What root owned below some entries of the folder beforehand, with the command that mends it.
   */
  public Optional<String> problem(String... entries) {
    Owner user = owner;
    return user == null
        ? Optional.empty()
        : before.stream()
            .filter(path -> Stream.of(entries).map(folder::resolve).anyMatch(path::startsWith))
            .findFirst()
            .map(
                path ->
                    "%s belongs to root, so a node that runs as %s may be denied permission; run: chown -R %s %s"
                        .formatted(path, user.name, user.name, folder));
  }

  /** Follows links, since a subfolder may be on another disk. Unreadable entries are skipped. */
  private static Set<Path> ownedByRoot(Path folder) throws IOException {
    Set<Path> found = new TreeSet<>();
    Files.walkFileTree(
        folder,
        Set.of(FileVisitOption.FOLLOW_LINKS),
        Integer.MAX_VALUE,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes)
              throws IOException {
            boolean roots = (int) Files.getAttribute(path, "unix:uid") == ROOT;
            if (roots && Files.isSymbolicLink(path) && !path.equals(folder)) {
              return FileVisitResult.SKIP_SUBTREE;
            }
            return visitFile(path, attributes);
          }

          @Override
          public FileVisitResult visitFile(Path path, BasicFileAttributes attributes)
              throws IOException {
            if (!Files.isSymbolicLink(path)
                && (int) Files.getAttribute(path, "unix:uid", NOFOLLOW_LINKS) == ROOT) {
              found.add(path);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path path, IOException failure) {
            return FileVisitResult.CONTINUE;
          }
        });
    return found;
  }

  private void handOver(Owner user) throws IOException {
    for (Path path : ownedByRoot(folder)) {
      if (!before.contains(path)) {
        Files.setAttribute(path, "unix:gid", user.gid, NOFOLLOW_LINKS);
        Files.setAttribute(path, "unix:uid", user.uid, NOFOLLOW_LINKS);
      }
    }
  }

  private void handOverOnExit() {
    try {
      if (owner != null) {
        handOver(owner);
      }
    } catch (IOException expected) {
      // The next start names what is left.
    }
  }

  @Override
  public void close() throws IOException {
    if (owner == null) {
      return;
    }
    try {
      handOver(owner);
    } catch (IOException e) {
      throw new IOException(
          "cannot give the new files in %s to %s (%s); run: chown -R %s %s"
              .formatted(folder, owner.name, e, owner.name, folder),
          e);
    } finally {
      Runtime.getRuntime().removeShutdownHook(onExit);
    }
  }
}
