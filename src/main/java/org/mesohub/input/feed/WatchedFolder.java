package org.mesohub.input.feed;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.support.disk.FolderListing;
import org.mesohub.support.disk.Platform;

/**
 * A drop folder, polled with its subfolders. A file is ready when it is unchanged between two
 * polls. Stored files move to {@code done} and rejected ones to {@code failed}, each under its
 * relative path, the latter with the reason beside it.
 */
public final class WatchedFolder {
  public static final String DONE = "done";
  public static final String FAILED = "failed";

  /**
   * Has the paths that were taken early, with a zero byte between two; there is none without them.
   */
  private static final String EARLY = ".mesohub-watch-early";

  /**
   * A file as it was at a look.
   *
   * @param path below the folder
   * @param changedMicros when it was last changed
   */
  public record Found(Path path, long size, long changedMicros) {
    /** The same for the same file, also after a restart. */
    public String name() {
      String said = path + "\n" + size + "\n" + changedMicros;
      return ChunkId.of(said.getBytes(StandardCharsets.UTF_8)).hex().substring(0, 32);
    }
  }

  /**
   * A file in {@code done}.
   *
   * @param found what it was before the move
   * @param movedMicros not before the move, where the file system records that
   */
  public record Stored(Found found, Path at, long movedMicros) {}

  private static final String REASON = ".reason.txt";

  private final Path folder;
  private final Set<String> takenEarly = new HashSet<>();
  private final Set<Path> unreadable = new HashSet<>();
  private final Consumer<String> tell;
  private Map<Path, Found> seen = new HashMap<>();

  /**
   * @param tell takes a word on what is left out
   */
  public WatchedFolder(Path folder, Consumer<String> tell) throws IOException {
    this.folder = folder.toRealPath(); // a link would be looked at, and not what is in it
    this.tell = tell;
    Path early = folder.resolve(EARLY);
    if (Files.exists(early)) {
      String paths = new String(Files.readAllBytes(early), StandardCharsets.UTF_8);
      takenEarly.addAll(List.of(paths.split("\0")));
    }
  }

  private void noteEarly() throws IOException {
    Path early = folder.resolve(EARLY);
    if (takenEarly.isEmpty()) {
      Files.deleteIfExists(early);
    } else {
      Files.write(early, String.join("\0", takenEarly).getBytes(StandardCharsets.UTF_8));
    }
  }

  /** Whether what was there of the file before has been taken, maybe by an earlier run. */
  public boolean isLater(Found file) {
    return takenEarly.contains(file.path.toString());
  }

  public Path path(Found file) {
    return folder.resolve(file.path);
  }

  /** Whether nothing that was there at the last look is left. */
  public boolean isEmpty() {
    return seen.isEmpty();
  }

  /** The files that have not changed since the last look, oldest first. */
  public List<Found> look() throws IOException {
    Map<Path, Found> now = new HashMap<>();
    FolderListing.of(folder, Set.of(DONE, FAILED), false, this::reportUnreadable)
        .forEach((at, attributes) -> {
          Path path = folder.relativize(at);
          long changed = attributes.lastModifiedTime().to(TimeUnit.MICROSECONDS);
          if (!FolderListing.isLeftover(at)) {
            now.put(path, new Found(path, attributes.size(), changed));
          }
        });
    var ready = new ArrayList<>(now.values());
    ready.removeIf(file -> !file.equals(seen.get(file.path)));
    seen = now;
    // One that is gone never comes to be finished; another of its name is another file.
    Set<String> there = now.keySet().stream().map(Path::toString).collect(Collectors.toSet());
    if (takenEarly.retainAll(there)) {
      noteEarly();
    }
    ready.sort(Comparator.comparingLong(Found::changedMicros).thenComparing(Found::path));
    return ready;
  }

  /** The files in {@code done}, in the order in which they were stored. */
  public List<Stored> stored() throws IOException {
    Path done = folder.resolve(DONE);
    if (!Files.isDirectory(done)) {
      return List.of();
    }
    var stored = new ArrayList<Stored>();
    for (var file : FolderListing.of(done, Set.of(), true, this::reportUnreadable).entrySet()) {
      Path at = file.getKey();
      if (!at.toString().endsWith(REASON) && !FolderListing.isLeftover(at)) {
        Path path = Path.of(done.relativize(at).toString().replaceFirst("~[0-9]+$", ""));
        long changed = file.getValue().lastModifiedTime().to(TimeUnit.MICROSECONDS);
        long moved =
            Platform.statusChanged(at)
                .map(time -> time.to(TimeUnit.MICROSECONDS))
                .orElse(Long.MAX_VALUE);
        stored.add(new Stored(new Found(path, file.getValue().size(), changed), at, moved));
      }
    }
    stored.sort(
        Comparator.comparingLong(Stored::movedMicros)
            .thenComparingLong(file -> file.found.changedMicros));
    return stored;
  }

  private void reportUnreadable(Path at) {
    if (unreadable.add(at)) {
      tell.accept(folder.relativize(at) + ": skipped because it cannot be read");
    }
  }

  /**
   * Moves a file out of the way, unless it was written to since it was found: then it is found
   * again, as {@link #isLater}.
   *
   * @param to {@link #DONE} or {@link #FAILED}
   * @param reason what is written beside it; empty: nothing
   * @return whether it was moved
   */
  public boolean move(Found file, String to, String reason) throws IOException {
    BasicFileAttributes now = Files.readAttributes(path(file), BasicFileAttributes.class);
    if (now.size() != file.size
        || now.lastModifiedTime().to(TimeUnit.MICROSECONDS) != file.changedMicros) {
      if (to.equals(DONE) && takenEarly.add(file.path.toString())) {
        noteEarly();
      }
      return false;
    }
    if (takenEarly.remove(file.path.toString())) {
      noteEarly();
    }
    Path target = free(folder.resolve(to).resolve(file.path));
    Files.createDirectories(target.getParent());
    if (!reason.isEmpty()) {
      Files.writeString(target.resolveSibling(target.getFileName() + REASON), reason + "\n");
    }
    Files.move(path(file), target);
    seen.remove(file.path);
    return true;
  }

  /** The path, or with a number where a file of that name was moved before. */
  private static Path free(Path wanted) {
    Path free = wanted;
    for (int number = 2; Files.exists(free); number++) {
      free = wanted.resolveSibling(wanted.getFileName() + "~" + number);
    }
    return free;
  }
}
