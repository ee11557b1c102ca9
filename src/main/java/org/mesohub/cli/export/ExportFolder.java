package org.mesohub.cli.export;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestInputStream;
import java.time.YearMonth;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.export.dataset.Manifest;
import org.mesohub.cli.export.dataset.Manifest.Partition;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.support.disk.DurableFile;
import org.mesohub.support.disk.FolderListing;
import org.mesohub.support.hash.Sha256;

/**
 * The locked folder of a data set. New files are staged under hidden names and then published
 * together. A month always has the same file name, so that no row can appear twice.
 */
final class ExportFolder implements AutoCloseable {
  static final String MANIFEST = ".mesohub-export.json";

  /**
   * Not Parquet, and first in any listing: readers fail for as long as it exists. It does not
   * protect a query that is already running.
   */
  static final String MARKER = "month=0000-00/export-incomplete.parquet";

  private static final String MARKER_TEXT =
      "This data set is incomplete. Wait for mesohub export to end, or run it again.\n";
  private static final String LOCK = ".mesohub-export.lock";
  private static final String TEMPORARY = ".mesohub-export.%s.tmp";
  private static final Pattern TEMPORARY_NAME =
      Pattern.compile("\\.mesohub-export\\.(\\d{4}-\\d\\d|spill|text)\\.tmp");

  private final Path root;
  private final FileChannel lock;
  private final Runnable afterStep;

  /**
   * Creates and locks the folder.
   *
   * @param afterStep called after each visible change
   */
  ExportFolder(Path root, Runnable afterStep) throws IOException {
    if (Files.exists(root) && !Files.isDirectory(root)) {
      throw CliException.usage(root + " is not a folder; name a new or an empty one");
    }
    this.root = Files.isDirectory(root) ? root : Files.createDirectories(root);
    this.afterStep = afterStep;
    this.lock = FileChannel.open(root.resolve(LOCK), CREATE, WRITE);
    boolean ready = false;
    try {
      if (!tryLock()) {
        throw new CliException(
            ExitCode.UNAVAILABLE, "another export is writing to " + root + "; wait for it to end");
      }
      removeTemporaryFiles();
      ready = true;
    } finally {
      if (!ready) {
        lock.close();
      }
    }
  }

  private boolean tryLock() throws IOException {
    try {
      return lock.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }

  /** The manifest of the last run, if any. Fails if readers would see files that it lacks. */
  @Nullable Manifest inspect() throws IOException {
    Manifest manifest = readManifest();
    Set<Path> own = new HashSet<>(Set.of(root.resolve(MARKER)));
    months(manifest).forEach(month -> own.add(file(month)));
    Set<Path> found = new TreeSet<>();
    found.addAll(FolderListing.of(root, Set.of(), true, found::add).keySet());
    for (Path path : found) {
      String top = root.relativize(path).getName(0).toString();
      if (!own.contains(path)
          && (top.startsWith("month=") || path.toString().endsWith(".parquet"))) {
        throw CliException.refused(
            "%s is not part of this export, but readers would include it; move it, or export to a new folder"
                .formatted(path));
      }
    }
    return manifest;
  }

  private @Nullable Manifest readManifest() throws IOException {
    Path path = root.resolve(MANIFEST);
    if (!Files.exists(path)) {
      return null;
    }
    return ManifestJson.read(new String(Files.readAllBytes(path), StandardCharsets.UTF_8))
        .orElseThrow(() ->
            CliException.refused(
                path + " is damaged or from a newer version; export to a new folder"));
  }

  /** The months for which a manifest has a file. */
  static Set<YearMonth> months(@Nullable Manifest manifest) {
    return manifest == null
        ? Set.of()
        : manifest.partitions().entrySet().stream()
            .filter(entry -> entry.getValue().hasFile())
            .map(entry -> entry.getKey())
            .collect(Collectors.toSet());
  }

  /** Fails if a file of a package would replace one of the user's. */
  void requireRoomForPackage(@Nullable Manifest old) {
    for (String name : new TreeSet<>(DataPackage.FILES)) {
      if (Files.exists(root.resolve(name), NOFOLLOW_LINKS) && !packageFiles(old).contains(name)) {
        throw CliException.refused(
            "%s is not part of this export, and --package would replace it; move it, or export to a new folder"
                .formatted(root.resolve(name)));
      }
    }
  }

  private static Set<String> packageFiles(@Nullable Manifest manifest) {
    return manifest == null ? Set.of() : manifest.packageFiles();
  }

  /**
   * Whether a month's file still has its recorded length and modification time, or its hash if no
   * time is recorded.
   */
  boolean isIntact(YearMonth month, Partition partition) throws IOException {
    Path file = file(month);
    return !partition.hasFile()
        || (Files.isRegularFile(file)
            && Files.size(file) == partition.bytes()
            && (partition.modifiedMillis() == 0
                ? sha256(file).equals(partition.sha256())
                : Files.getLastModifiedTime(file).toMillis() == partition.modifiedMillis()));
  }

  private static String sha256(Path file) throws IOException {
    try (var in = new DigestInputStream(Files.newInputStream(file), Sha256.newDigest())) {
      in.transferTo(OutputStream.nullOutputStream());
      return HexFormat.of().formatHex(in.getMessageDigest().digest());
    }
  }

  FileChannel openSpill() throws IOException {
    return FileChannel.open(
        temporary("spill"), CREATE, TRUNCATE_EXISTING, READ, WRITE, DELETE_ON_CLOSE);
  }

  /** Where the new file of a month waits for {@link #publish}. */
  Path staged(YearMonth month) {
    return temporary(month.toString());
  }

  /**
   * Makes the folder match a manifest.
   *
   * @param staged the months that have a new file, already on stable storage
   * @param texts the files of its package, by name
   */
  void publish(
      @Nullable Manifest old, Manifest next, Set<YearMonth> staged, Map<String, String> texts)
      throws IOException {
    Set<YearMonth> removed = new TreeSet<>(months(old));
    removed.removeAll(months(next));
    Path marker = root.resolve(MARKER);
    Set<String> names = new TreeSet<>(packageFiles(old));
    names.addAll(texts.keySet());
    if (!staged.isEmpty() || !removed.isEmpty() || !names.isEmpty()) {
      // Only this manifest entitles the next run to replace both the old and the new files.
      var both = new TreeMap<>(next.partitions());
      if (old != null) {
        removed.forEach(month -> both.put(month, old.partitions().get(month)));
      }
      writeManifest(
          new Manifest(
              false, next.cluster(), next.commit(), next.columns(), both, next.days(), names));
      write(marker, MARKER_TEXT);
      for (YearMonth month : staged) {
        move(staged(month), file(month));
      }
      for (YearMonth month : removed) {
        remove(file(month));
      }
      for (String name : names) {
        String text = texts.get(name);
        if (text == null) {
          Files.deleteIfExists(root.resolve(name));
        } else {
          write(root.resolve(name), text);
        }
      }
    }
    if (Files.exists(parent(marker))) {
      remove(marker);
    }
    writeManifest(next);
  }

  private void writeManifest(Manifest manifest) throws IOException {
    write(root.resolve(MANIFEST), ManifestJson.write(manifest));
  }

  private void write(Path target, String text) throws IOException {
    Path temporary = temporary("text");
    try (FileChannel channel = FileChannel.open(temporary, CREATE, TRUNCATE_EXISTING, WRITE)) {
      Channels.newOutputStream(channel).write(text.getBytes(StandardCharsets.UTF_8));
      channel.force(true);
    }
    move(temporary, target);
  }

  private void move(Path source, Path target) throws IOException {
    Path parent = parent(target);
    if (!Files.isDirectory(parent)) {
      Files.createDirectory(parent);
    }
    Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
    DurableFile.syncFolder(parent);
    DurableFile.syncFolder(root);
    afterStep.run();
  }

  /** Removes a file, and its folder unless that holds something else. */
  private void remove(Path file) throws IOException {
    Path parent = parent(file);
    if (Files.deleteIfExists(file)) {
      DurableFile.syncFolder(parent);
    }
    try {
      if (Files.isDirectory(parent, NOFOLLOW_LINKS)) {
        Files.delete(parent);
        DurableFile.syncFolder(root);
      }
    } catch (DirectoryNotEmptyException e) {
      // The user's hidden files stay.
    }
    afterStep.run();
  }

  private static Path parent(Path file) {
    return Objects.requireNonNull(file.toAbsolutePath().getParent());
  }

  private Path file(YearMonth month) {
    return root.resolve(name(month));
  }

  /** The path of a month's file within the folder. */
  static String name(YearMonth month) {
    return "month=" + month + "/data.parquet";
  }

  private Path temporary(String name) {
    return root.resolve(TEMPORARY.formatted(name));
  }

  private void removeTemporaryFiles() throws IOException {
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(
            root, path -> TEMPORARY_NAME.matcher(String.valueOf(path.getFileName())).matches())) {
      for (Path file : files) {
        Files.delete(file);
      }
    }
  }

  @Override
  public void close() throws IOException {
    try (lock) {
      removeTemporaryFiles();
    }
  }
}
