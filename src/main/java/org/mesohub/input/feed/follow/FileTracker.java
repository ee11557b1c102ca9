package org.mesohub.input.feed.follow;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Matches checkpoints with the files that are there now. A file whose path no longer holds what was
 * stored is looked for by its inode and content. Whatever matches no checkpoint is read from its
 * start, which at worst repeats lines.
 */
final class FileTracker {
  private final FollowedPaths paths;
  private final CheckpointFolder store;
  private final Consumer<String> messages;
  private final long sinceMicros;
  private final Map<Path, FollowedFile> placed = new HashMap<>();
  private final List<FollowedFile> lost = new ArrayList<>();
  private Map<Path, FileStat> listed = Map.of();

  FileTracker(FollowedPaths paths, CheckpointFolder store, Consumer<String> messages, long now)
      throws IOException {
    this.paths = paths;
    this.store = store;
    this.messages = messages;
    this.sinceMicros = store.createdMicros();
    for (Checkpoint checkpoint : store.load(messages)) {
      var file = new FollowedFile(checkpoint, now);
      if (paths.covers(file.origin())) {
        boolean there = FollowedPaths.stamp(file.path()).equals(Optional.of(checkpoint.stamp()));
        if (there && isFree(file.path())) {
          placed.put(file.path(), file);
        } else {
          file.lose(now);
          lost.add(file);
        }
      }
    }
    // A replaced file and its successor have the same path; the later one gets the first choice.
    lost.sort(Comparator.comparingLong(file -> -file.stamp().modifiedMicros()));
    search(List.copyOf(lost), paths.list(sinceMicros), now);
  }

  /** All files, the lost ones first and then the oldest. */
  List<FollowedFile> files() {
    var all = new ArrayList<>(placed.values());
    all.sort(
        Comparator.comparingLong((FollowedFile file) -> file.stamp().modifiedMicros())
            .thenComparing(FollowedFile::path));
    all.addAll(0, lost);
    return all;
  }

  /** Whether a file is followed for its own name, not only because it was rotated to it. */
  boolean isListed(FollowedFile file) {
    return !file.isLost() && listed.containsKey(file.path());
  }

  /**
   * @param unreadable called for each file that cannot be compared with its checkpoint
   * @throws IOException when a folder cannot be listed
   */
  void poll(long now, BiConsumer<FollowedFile, IOException> unreadable) throws IOException {
    listed = paths.list(sinceMicros);
    lost.forEach(file -> file.pollOpenFile(now));
    var missing = new ArrayList<FollowedFile>();
    for (FollowedFile file : placed.values()) {
      Optional<FileStat> stamp =
          Optional.ofNullable(listed.get(file.path())).or(() -> FollowedPaths.stamp(file.path()));
      try {
        if (stamp.isEmpty() || !file.isStillAt(stamp.get(), now)) {
          missing.add(file);
        }
      } catch (IOException e) {
        unreadable.accept(file, e);
      }
    }
    for (FollowedFile file : missing) {
      placed.remove(file.path());
      file.lose(now);
    }
    Map<Path, FileStat> unknown = new HashMap<>(listed);
    unknown.keySet().removeAll(placed.keySet());
    List<FollowedFile> lostBefore = List.copyOf(lost);
    lost.addAll(missing);
    search(missing, unknown, now);
    if (!unknown.isEmpty()) {
      for (FollowedFile file : lostBefore) {
        if (!findByInode(file, unknown, now) && !file.isOpen()) {
          find(file, unknown, path -> isFree(path) && isRelated(file, path), now);
        }
      }
    }
    unknown.forEach((path, stamp) -> {
      if (isFree(path)) {
        add(path, stamp, now);
      }
    });
  }

  /** Looks for files that were just lost, among new files and in their own folders. */
  private void search(List<FollowedFile> missing, Map<Path, FileStat> unknown, long now) {
    if (missing.isEmpty()) {
      return;
    }
    var candidates = new HashMap<>(unknown);
    var folders = new HashMap<Path, Path>();
    missing.forEach(file -> folders.put(file.path().getParent(), file.path()));
    folders.values().forEach(file -> candidates.putAll(FollowedPaths.siblings(file)));
    for (FollowedFile file : missing) {
      findByInode(file, candidates, now);
    }
    for (FollowedFile file : missing) {
      // An open file with unsent lines is finished first, even if its successor starts alike.
      if (file.isLost() && !(file.isOpen() && file.hasUnstored())) {
        Path before = file.path();
        if (!find(file, candidates, path -> path.equals(before) && isFree(path), now)
            && !file.isOpen()) {
          findCopy(file, candidates, now);
        }
      }
    }
  }

  private boolean findByInode(FollowedFile file, Map<Path, FileStat> candidates, long now) {
    FileStat known = file.stamp();
    return find(
        file,
        candidates,
        path -> known.isSameFile(candidates.getOrDefault(path, FileStat.NONE)) && isFree(path),
        now);
  }

  /** A copy may have been taken for a new file while the original was still there. */
  private void findCopy(FollowedFile file, Map<Path, FileStat> candidates, long now) {
    find(
        file,
        candidates,
        path -> {
          FollowedFile rival = placed.get(path);
          return isRelated(file, path)
              && (rival == null || rival.position().offset() < file.position().offset());
        },
        now);
  }

  private boolean isFree(Path path) {
    return !placed.containsKey(path);
  }

  /** An empty prefix would match any file. */
  private static boolean isRelated(FollowedFile file, Path path) {
    return file.position().offset() > 0 && FollowedPaths.isRelated(file.origin(), path);
  }

  /** Relocates a file to the longest eligible candidate that starts with its stored prefix. */
  private boolean find(
      FollowedFile file, Map<Path, FileStat> candidates, Predicate<Path> eligible, long now) {
    Optional<Map.Entry<Path, FileStat>> found =
        candidates.entrySet().stream()
            .filter(candidate -> eligible.test(candidate.getKey()))
            .sorted(Comparator.comparingLong(candidate -> -candidate.getValue().size()))
            .filter(candidate -> holds(candidate.getKey(), file.position().stored()))
            .findFirst();
    found.ifPresent(place -> relocate(file, place.getKey(), place.getValue(), now));
    return found.isPresent();
  }

  private static boolean holds(Path path, Prefix stored) {
    try (FileChannel channel = FileChannel.open(path)) {
      return stored.starts(channel);
    } catch (IOException e) {
      return false;
    }
  }

  private void relocate(FollowedFile file, Path path, FileStat stamp, long now) {
    Checkpoint before = file.checkpoint();
    // Inodes are reused, and a source name can carry a date or a station.
    boolean renamed = !FollowedPaths.isRelated(file.origin(), path) && paths.covers(path);
    file.relocate(
        new Checkpoint(
            before.id(),
            path.toString(),
            before.origin(),
            renamed ? paths.name(path) : before.source(),
            stamp,
            before.position(),
            before.steps(),
            before.encoding()),
        now);
    lost.remove(file);
    store.save(file.checkpoint());
    FollowedFile rival = placed.put(path, file);
    if (rival != null) {
      rival.close();
      store.remove(rival.checkpoint());
    }
    if (!before.path().equals(path.toString())) {
      messages.accept(paths.name(Path.of(before.path())) + ": continues as " + paths.name(path));
    }
  }

  private void add(Path path, FileStat stamp, long now) {
    if (lost.stream().anyMatch(old -> old.path().equals(path) && old.position().offset() > 0)) {
      messages.accept(paths.name(path) + ": was replaced or truncated; reading from its start");
    }
    String sample = sampleFor(path);
    var file =
        new FollowedFile(
            new Checkpoint(
                UUID.randomUUID().toString(),
                path.toString(),
                path.toString(),
                paths.name(path),
                stamp,
                Position.start(sample),
                List.of(),
                ""),
            now);
    placed.put(path, file);
    if (!sample.isEmpty()) {
      store.save(file.checkpoint());
    }
  }

  /** The heading of the latest file that a new one continues. */
  private String sampleFor(Path path) {
    return Stream.concat(lost.stream(), placed.values().stream())
        .filter(file -> isSameSeries(file.checkpoint().origin(), path))
        .filter(file -> !file.position().sample().isEmpty())
        .max(Comparator.comparingLong(file -> file.stamp().modifiedMicros()))
        .map(file -> file.position().sample())
        .orElse("");
  }

  private static boolean isSameSeries(String origin, Path path) {
    return path.toString().startsWith(origin)
        && (path.toString().equals(origin) || FollowedPaths.isRotated(Path.of(origin), path));
  }

  void forget(FollowedFile file) {
    lost.remove(file);
    placed.remove(file.path(), file);
    file.close();
    store.remove(file.checkpoint());
  }
}
