package org.mesohub.input.feed.follow;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.mesohub.UsageException;
import org.mesohub.input.feed.Globs;
import org.mesohub.support.disk.FolderListing;

/** The folders and files that a follower was given. All paths are absolute. */
public final class FollowedPaths {
  /** What rotation appends to a name: {@code .1}, {@code -20240501.gz}, {@code .2.backup}. */
  private static final Pattern ROTATED =
      Pattern.compile("(?:[._-][0-9]+|\\.backup|\\.old)++(?:\\.(?:gz|bz2|xz|zst))?$");

  private final List<Path> folders = new ArrayList<>();
  private final Set<Path> files = new HashSet<>();
  private final Set<String> skipped;
  private final Consumer<String> messages;
  private final Set<Path> unreadable = new HashSet<>();

  /**
   * @param arguments folders, files and patterns; a file need not exist yet if its folder does
   * @param skipped names of the subfolders of a folder that are not followed
   */
  public FollowedPaths(List<String> arguments, Set<String> skipped, Consumer<String> messages)
      throws IOException {
    this.skipped = skipped;
    this.messages = messages;
    for (String argument : arguments) {
      Path path = Path.of(argument);
      if (Files.isDirectory(path)) {
        folders.add(path.toRealPath());
      } else if (!Files.exists(path) && Globs.isPattern(argument)) {
        for (String match : Globs.expand(List.of(argument))) {
          addFile(Path.of(match));
        }
      } else {
        addFile(path);
      }
    }
  }

  private void addFile(Path file) throws IOException {
    Path folder = folderOf(file.toAbsolutePath());
    if (!Files.isDirectory(folder)) {
      throw new UsageException(file + ": no such file or folder");
    }
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw new UsageException(file + " is not a regular file; read a pipe with mesohub put");
    }
    files.add(folder.toRealPath().resolve(file.getFileName()));
  }

  /** The folders and files, sorted. */
  public List<Path> all() {
    return Stream.concat(folders.stream(), files.stream()).sorted().toList();
  }

  boolean covers(Path file) {
    return folders.stream().anyMatch(file::startsWith)
        || files.stream().anyMatch(named -> named.equals(file) || isRotated(named, file));
  }

  /** A file's name in messages and as a source: its path below its folder, else its name. */
  String name(Path file) {
    return folders.stream()
        .filter(file::startsWith)
        .findFirst()
        .map(folder -> folder.relativize(file))
        .orElse(file.getFileName())
        .toString();
  }

  /**
   * The files to follow now.
   *
   * @param sinceMicros rotated copies of named files count if they were modified after this time
   * @throws IOException when one of the folders is missing or unreadable
   */
  Map<Path, FileStat> list(long sinceMicros) throws IOException {
    var found = new HashMap<Path, FileStat>();
    for (Path folder : folders) {
      FolderListing.of(folder, skipped, true, this::reportUnreadable)
          .forEach((file, attributes) -> found.put(file, FileStat.of(attributes)));
    }
    found
        .keySet()
        .removeIf(file -> FolderListing.isLeftover(file) || CheckpointFolder.isCheckpoint(file));
    for (Path folder : files.stream().map(FollowedPaths::folderOf).distinct().toList()) {
      filesIn(folder, file -> files.stream().anyMatch(named -> isRotated(named, file)))
          .forEach((file, stamp) -> {
            if (stamp.modifiedMicros() > sinceMicros) {
              found.put(file, stamp);
            }
          });
    }
    for (Path file : files) {
      stamp(file).ifPresent(stamp -> found.put(file, stamp));
    }
    return found;
  }

  private void reportUnreadable(Path path) {
    if (unreadable.add(path)) {
      messages.accept(name(path) + ": skipped because it cannot be read; check its permissions");
    }
  }

  /** Whether something was left out because it could not be listed. */
  boolean skippedAny() {
    return !unreadable.isEmpty();
  }

  /** The regular files beside a file, hidden ones too. */
  static Map<Path, FileStat> siblings(Path file) {
    return filesIn(folderOf(file), any -> true);
  }

  private static Map<Path, FileStat> filesIn(Path folder, Predicate<Path> wanted) {
    var found = new HashMap<Path, FileStat>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder, wanted::test)) {
      for (Path entry : entries) {
        stamp(entry).ifPresent(stamp -> found.put(entry, stamp));
      }
    } catch (IOException | DirectoryIteratorException e) {
      // A file may be readable in a folder that cannot be listed.
    }
    return found;
  }

  /** Empty when no regular file is there. */
  static Optional<FileStat> stamp(Path file) {
    try {
      return Optional.of(Files.readAttributes(file, BasicFileAttributes.class))
          .filter(BasicFileAttributes::isRegularFile)
          .map(FileStat::of);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static Path folderOf(Path file) {
    return Objects.requireNonNull(file.getParent());
  }

  /** Whether a file has the name of another with a rotation's suffix. */
  static boolean isRotated(Path original, Path file) {
    String before = original.toString();
    String name = file.toString();
    return name.startsWith(before) && ROTATED.matcher(name.substring(before.length())).matches();
  }

  /** What a file and its rotations have in common. */
  static String series(Path file) {
    return ROTATED.matcher(file.toString()).replaceFirst("");
  }

  /** Whether a name could derive from another, as {@code roof-old.csv} from {@code roof.csv}. */
  static boolean isRelated(Path original, Path file) {
    String stem = String.valueOf(original.getFileName()).replaceFirst("(?<=.)\\.[^.]*$", "");
    String name = String.valueOf(file.getFileName());
    return name.startsWith(stem)
        && (name.length() == stem.length()
            || !Character.isLetterOrDigit(name.charAt(stem.length())));
  }
}
