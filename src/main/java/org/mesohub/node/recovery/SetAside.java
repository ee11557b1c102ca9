package org.mesohub.node.recovery;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.support.disk.DurableFile;

/**
 * A folder with what a node or {@code mesohub recover} has replaced. Only the operator removes it.
 *
 * <pre>
 * set-aside/[UTC time]/reason          one line
 * set-aside/[UTC time]/pinned-chunks   ids that garbage collection leaves alone while this exists
 * set-aside/[UTC time]/raft/ …         the replaced files, under their former names
 * </pre>
 */
public record SetAside(Path folder) {
  private static final String ROOT = "set-aside";
  private static final String REASON = "reason";
  private static final String PINNED = "pinned-chunks";
  private static final Pattern CHUNK_ID = Pattern.compile("[0-9a-f]{64}");
  private static final int PAGE = 4_096;

  /** Makes a new one in a data folder. */
  public static SetAside create(Path data, Instant now, String reason) throws IOException {
    String name = now.truncatedTo(ChronoUnit.SECONDS).toString().replace(":", "");
    Path root = Files.createDirectories(data.resolve(ROOT));
    Path folder = root.resolve(name);
    for (int copy = 2; Files.exists(folder); copy++) {
      folder = root.resolve(name + "-" + copy);
    }
    Files.createDirectory(folder);
    write(folder.resolve(REASON), reason + "\n");
    DurableFile.syncFolder(root);
    DurableFile.syncFolder(data);
    return new SetAside(folder);
  }

  /** Those of a data folder, oldest first. */
  public static List<SetAside> in(Path data) throws IOException {
    return children(data.resolve(ROOT)).stream()
        .filter(Files::isDirectory)
        .map(SetAside::new)
        .toList();
  }

  /** Why it was made. */
  public String reason() throws IOException {
    return String.join(" ", lines(folder.resolve(REASON)));
  }

  /** Whether it holds commits that the node's catalogue lacks, and keeps their chunks. */
  public boolean pinsChunks() {
    return Files.exists(folder.resolve(PINNED));
  }

  /** Keeps every chunk that a store has now from garbage collection. */
  public void pin(ChunkStore store) throws IOException {
    var ids = new StringBuilder();
    ChunkId after = null;
    List<ChunkId> page;
    do {
      page = Blocking.await(store.list(after, PAGE), "the store");
      for (ChunkId id : page) {
        ids.append(id.hex()).append('\n');
        after = id;
      }
    } while (page.size() == PAGE);
    write(folder.resolve(PINNED), ids.toString());
  }

  /** The ids given to {@link #pin}. */
  Set<ChunkId> pinned() throws IOException {
    Set<ChunkId> ids = new HashSet<>();
    for (String line : lines(folder.resolve(PINNED))) {
      if (CHUNK_ID.matcher(line).matches()) {
        ids.add(ChunkId.ofHex(line));
      }
    }
    return ids;
  }

  /**
   * Moves a file or folder here, if it exists.
   *
   * @param name its path below this folder
   */
  public void take(Path source, String name) throws IOException {
    if (Files.exists(source, LinkOption.NOFOLLOW_LINKS)) {
      Path target = folder.resolve(name);
      Path parent = Files.createDirectories(target.getParent());
      move(source, target);
      DurableFile.syncFolder(parent);
      DurableFile.syncFolder(folder);
    }
  }

  /** Copies a file here, if it exists. */
  public void copy(Path source, String name) throws IOException {
    if (Files.exists(source)) {
      Files.copy(source, folder.resolve(name));
    }
  }

  /** Removes a folder of temporary files. */
  public static void removeScratch(Path scratch) throws IOException {
    for (Path file : children(scratch)) {
      Files.delete(file);
    }
    Files.delete(scratch);
  }

  /** Moves the content of a folder here. The folder stays: it may be a mount point or a link. */
  public void takeContent(Path source, String name, Set<String> but) throws IOException {
    for (Path child : children(source)) {
      String childName = child.getFileName().toString();
      if (!but.contains(childName)) {
        take(child, name + "/" + childName);
      }
    }
  }

  private static void move(Path source, Path target) throws IOException {
    try {
      Files.move(source, target);
    } catch (DirectoryNotEmptyException e) { // on another file system
      Files.createDirectories(target);
      for (Path child : children(source)) {
        move(child, target.resolve(child.getFileName()));
      }
      Files.delete(source);
    }
  }

  private static List<Path> children(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> children = Files.list(folder)) {
      return children.sorted().toList();
    }
  }

  private static List<String> lines(Path file) throws IOException {
    return Files.exists(file)
        ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList()
        : List.of();
  }

  private static void write(Path file, String text) throws IOException {
    DurableFile.write(file, ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
  }
}
