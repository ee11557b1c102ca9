package org.mesohub.node.recovery;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.support.disk.Platform;

/**
 * Gives the files that root creates in another user's folder to that user, when it is closed or the
 * process is interrupted. Files that root owned before are left alone. The user may change the
 * folder meanwhile, so entries are addressed through open directories and no link is followed. Does
 * nothing for other users. Blocks.
 */
public final class OwnerGuard implements Closeable {
  private static final String ROOT = "root";

  private final Path folder;
  private final @Nullable PosixFileAttributes owner;

  /** The real paths of the guarded trees, and their open parents. */
  private final Map<Path, SecureDirectoryStream<Path>> trees = new LinkedHashMap<>();

  private final TreeSet<Path> before = new TreeSet<>();
  private final Thread onExit = new Thread(this::handOverOnExit, "mesohub-owner");

  private interface Visitor {
    void visit(Path path, PosixFileAttributeView file) throws IOException;
  }

  private OwnerGuard(Path folder, @Nullable PosixFileAttributes owner) {
    this.folder = folder;
    this.owner = owner;
  }

  /**
   * @param folder if it does not exist, its parent's owner applies
   * @param entries their owner applies if the folder itself is root's, as a volume's mount point
   *     often is. One that links to another folder of the owner is guarded there.
   */
  public static OwnerGuard of(Path folder, String... entries) throws IOException {
    Path real = real(folder.toAbsolutePath());
    boolean applies = ROOT.equals(System.getProperty("user.name")) && Platform.hasModes(real);
    PosixFileAttributes owner = applies ? owner(real, entries) : null;
    var guard = new OwnerGuard(real, owner);
    if (owner != null) {
      guard.add(real);
      for (String entry : entries) {
        Path target = real(real.resolve(entry));
        if (!target.startsWith(real) && Files.getOwner(target).equals(owner.owner())) {
          guard.add(target);
        }
      }
      guard.visitFilesOfRoot((path, file) -> guard.before.add(path));
      Runtime.getRuntime().addShutdownHook(guard.onExit);
    }
    return guard;
  }

  /** Resolves the links of the part of a path that exists. */
  private static Path real(Path path) throws IOException {
    Path parent = path.getParent();
    return parent == null || Files.exists(path)
        ? path.toRealPath()
        : real(parent).resolve(path.getFileName()).normalize();
  }

  private static @Nullable PosixFileAttributes owner(Path folder, String... entries)
      throws IOException {
    List<Path> candidates = new ArrayList<>();
    candidates.add(
        Files.exists(folder) || folder.getParent() == null ? folder : folder.getParent());
    Stream.of(entries).map(folder::resolve).forEach(candidates::add);
    for (Path path : candidates) {
      if (Files.exists(path) && !Files.getOwner(path).getName().equals(ROOT)) {
        return Files.readAttributes(path, PosixFileAttributes.class);
      }
    }
    return null;
  }

  private void add(Path tree) throws IOException {
    if (tree.getParent() != null && !trees.containsKey(tree)) {
      DirectoryStream<Path> parent = Files.newDirectoryStream(tree.getParent());
      if (parent instanceof SecureDirectoryStream<Path> secure) {
        trees.put(tree, secure);
      } else {
        parent.close(); // the next start names the files that stay root's
      }
    }
  }

  /**
   * What root owned below some entries of the folder beforehand, with the command that mends it.
   */
  public Optional<String> problem(String... entries) {
    return before.stream()
        .filter(path -> Stream.of(entries).map(folder::resolve).anyMatch(path::startsWith))
        .findFirst()
        .map(path ->
            "%s belongs to root, so a node that runs as %s may be denied permission; %s"
                .formatted(path, user(), remedy()));
  }

  private String user() {
    return owner == null ? ROOT : owner.owner().getName();
  }

  private String remedy() {
    return "run: chown -R %s %s".formatted(user(), folder);
  }

  private void visitFilesOfRoot(Visitor visitor) throws IOException {
    for (Map.Entry<Path, SecureDirectoryStream<Path>> tree : trees.entrySet()) {
      walk(tree.getValue(), tree.getKey(), visitor);
    }
  }

  private static void walk(SecureDirectoryStream<Path> parent, Path path, Visitor visitor)
      throws IOException {
    Path name = path.getFileName();
    var file = parent.getFileAttributeView(name, PosixFileAttributeView.class, NOFOLLOW_LINKS);
    try {
      PosixFileAttributes attributes = file.readAttributes();
      if (attributes.isDirectory()) {
        try (SecureDirectoryStream<Path> children =
            parent.newDirectoryStream(name, NOFOLLOW_LINKS)) {
          for (Path child : children) {
            walk(children, path.resolve(child.getFileName()), visitor);
          }
        }
      }
      // A file with a second name may be anybody's link to a file elsewhere.
      if (attributes.owner().getName().equals(ROOT)
          && (attributes.isDirectory()
              || (attributes.isRegularFile()
                  && (int) Files.getAttribute(path, "unix:nlink", NOFOLLOW_LINKS) == 1))) {
        visitor.visit(path, file);
      }
    } catch (NoSuchFileException expected) {
      // Not created yet, or removed meanwhile.
    }
  }

  private synchronized void handOver() throws IOException {
    PosixFileAttributes user = owner;
    try {
      visitFilesOfRoot((path, file) -> {
        if (user != null && !before.contains(path)) {
          file.setGroup(user.group());
          file.setOwner(user.owner());
        }
      });
    } finally {
      for (Closeable parent : trees.values()) {
        parent.close();
      }
      trees.clear();
    }
  }

  private void handOverOnExit() {
    try {
      handOver();
    } catch (IOException expected) {
      // The next start names what is left.
    }
  }

  @Override
  public void close() throws IOException {
    try {
      handOver();
    } catch (IOException e) {
      throw new IOException(
          "cannot give the new files in %s to %s (%s); %s".formatted(folder, user(), e, remedy()),
          e);
    } finally {
      Runtime.getRuntime().removeShutdownHook(onExit);
    }
  }
}
