package org.mesohub.node.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks that this process may use a data folder. The log and the store take a file that they
 * cannot open for a lost or damaged one, so this runs before them.
 */
public final class FolderAccess {
  /** The file that records where the store is. */
  public static final String STORE_LOCATION = "store-location";

  private static final List<String> WRITTEN = List.of("raft", "mongo", "spill", CommitMark.FILE);
  private static final List<String> READ = List.of(FolderOwner.FILE, STORE_LOCATION, "set-aside");

  private FolderAccess() {}

  /** The entries of a data folder that a node cannot do without. */
  public static String[] entries() {
    return Stream.concat(WRITTEN.stream(), READ.stream()).toArray(String[]::new);
  }

  /** The first file that is denied, with the command that mends it. Blocks. */
  public static Optional<String> problem(Path data) {
    return problem(data, FolderAccess::mayRead, FolderAccess::mayWrite);
  }

  static Optional<String> problem(Path data, Predicate<Path> mayRead, Predicate<Path> mayWrite) {
    Predicate<Path> mayUse = mayRead.and(mayWrite);
    Stream<Optional<Path>> denied =
        Stream.of(
                Stream.of(Optional.of(data).filter(Files::exists).filter(mayUse.negate())),
                WRITTEN.stream().map(name -> firstDenied(data.resolve(name), mayUse)),
                READ.stream().map(name -> firstDenied(data.resolve(name), mayRead)))
            .flatMap(paths -> paths);
    return denied.flatMap(Optional::stream).findFirst().map(file -> describe(data, file));
  }

  private static Optional<Path> firstDenied(Path path, Predicate<Path> allowed) {
    if (!Files.exists(path)) {
      return Optional.empty();
    }
    if (!allowed.test(path)) {
      return Optional.of(path);
    }
    if (!Files.isDirectory(path)) {
      return Optional.empty();
    }
    try (Stream<Path> children = Files.list(path)) {
      return children.sorted().flatMap(child -> firstDenied(child, allowed).stream()).findFirst();
    } catch (IOException e) {
      return Optional.empty(); // not a matter of permissions: whoever opens it reports the cause
    }
  }

  private static boolean mayRead(Path path) {
    return Files.isReadable(path) && (!Files.isDirectory(path) || Files.isExecutable(path));
  }

  /** True on a read-only file system, which no change of owner mends. */
  private static boolean mayWrite(Path path) {
    try {
      return Files.isWritable(path) || Files.getFileStore(path).isReadOnly();
    } catch (IOException e) {
      return false;
    }
  }

  private static String describe(Path data, Path file) {
    String user = user();
    String owner = owner(file).orElse("another user");
    Path folder = data.toAbsolutePath().normalize();
    return "permission denied: user %s cannot use %s, which belongs to %s. Nothing is damaged. %s"
        .formatted(
            user,
            file,
            owner,
            owner.equals(user)
                ? "Run: chmod -R u+rwX " + folder
                : "If the node runs as %s, run as root: chown -R %s %s"
                    .formatted(user, user, folder));
  }

  /** Java has no name for a user id without an account, as is usual in containers. */
  private static String user() {
    String name = System.getProperty("user.name", "?");
    return name.equals("?") ? owner(Path.of("/proc/self")).orElse("USER") : name;
  }

  private static Optional<String> owner(Path path) {
    try {
      return Optional.of(Files.getOwner(path).getName());
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
