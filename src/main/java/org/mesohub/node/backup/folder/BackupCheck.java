package org.mesohub.node.backup.folder;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import org.mesohub.storage.segment.ChunkId;

/** Verifies generations of a backup folder. A chunk that several share is read once. */
public final class BackupCheck {
  /** Faults that are reported one by one. */
  private static final int REPORTED_MAX = 5;

  private final Path folder;
  private final Set<ChunkId> intact = ConcurrentHashMap.newKeySet();

  /** A generation cannot be restored; the message names the files. */
  public static final class Damaged extends Exception {
    private static final long serialVersionUID = 1;

    Damaged(String faults) {
      super(faults);
    }
  }

  /**
   * @param verified chunks that need not be read again
   */
  public BackupCheck(Path folder, Set<ChunkId> verified) {
    this.folder = folder;
    intact.addAll(verified);
  }

  /**
   * Reads all of a generation, and returns its chunks.
   *
   * @param progress receives the size of each chunk, on any thread
   */
  public Set<ChunkId> verify(Generations.Entry entry, LongConsumer progress) throws Damaged {
    Map<ChunkId, Long> chunks = listed(entry);
    content(entry.catalogue(), entry.label().catalogue());
    List<String> faults =
        chunks.entrySet().parallelStream()
            .map(chunk -> fault(chunk.getKey(), chunk.getValue(), progress))
            .flatMap(Optional::stream)
            .toList();
    if (!faults.isEmpty()) {
      int reported = Math.min(REPORTED_MAX, faults.size());
      String more = faults.size() > reported ? "; and " + (faults.size() - reported) + " more" : "";
      throw new Damaged(String.join("; ", faults.subList(0, reported)) + more);
    }
    return chunks.keySet();
  }

  /** The sizes of a generation's chunks, from its verified list. */
  public static Map<ChunkId, Long> listed(Generations.Entry entry) throws Damaged {
    if (entry.content() == null) {
      throw new Damaged(entry.fault());
    }
    byte[] list = content(entry.list(), entry.label().list());
    Map<ChunkId, Long> chunks = BackupFolder.parseList(new String(list, StandardCharsets.US_ASCII));
    if (chunks.size() != entry.label().chunks()) {
      throw new Damaged(chunks.size() + " chunks are listed, not " + entry.label().chunks());
    }
    return chunks;
  }

  private Optional<String> fault(ChunkId id, long bytes, LongConsumer progress) {
    try {
      if (!intact.contains(id)) {
        content(BackupFolder.chunk(folder, id), id);
        intact.add(id);
      }
      progress.accept(bytes);
      return Optional.empty();
    } catch (Damaged e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /** The bytes of a file that must have this hash. */
  private static byte[] content(Path file, ChunkId id) throws Damaged {
    byte[] content;
    try {
      content = Files.readAllBytes(file);
    } catch (NoSuchFileException e) {
      throw new Damaged(file + " is missing");
    } catch (IOException e) {
      throw new Damaged(file + " cannot be read: " + e);
    }
    if (!ChunkId.of(content).equals(id)) {
      throw new Damaged(file + " is damaged");
    }
    return content;
  }

  /** The next step for a damaged generation. */
  public static String remedy(Generations.Entry entry) {
    if (!entry.isNewest()) {
      return "copy the files from another backup, or delete %s to give up this generation"
          .formatted(entry.file());
    }
    return entry.content() == null
        ? "'backup --replace' into the same folder writes a new backup"
        : "'backup --verify' into the same folder repairs it while the cluster runs";
  }
}
