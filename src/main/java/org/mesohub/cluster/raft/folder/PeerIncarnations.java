package org.mesohub.cluster.raft.folder;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.mesohub.support.disk.DurableFile;

/**
 * A durable map from each other node's id to the incarnation last seen, in the file {@code roll} of
 * the log's folder. Threading: any.
 */
public final class PeerIncarnations {
  static final String FILE = "roll";

  /**
   * The record of one node.
   *
   * @param id the incarnation last seen
   * @param generation the highest generation seen, which is a predecessor's while the incarnation
   *     does not know its own; 0 if unknown
   */
  public record Seen(UUID id, long generation) {
    private static Seen parse(String line) {
      String[] fields = line.split(" ", -1);
      return new Seen(
          UUID.fromString(fields[1]), fields.length > 2 ? Long.parseLong(fields[2]) : 1);
    }
  }

  private final Path file;
  private final Map<String, Seen> byNode = new TreeMap<>();

  public PeerIncarnations(Path raftFolder) throws IOException {
    file = raftFolder.resolve(FILE);
    if (Files.exists(file)) {
      for (String line : Files.readAllLines(file)) {
        try {
          byNode.put(line.substring(0, line.indexOf(' ')), Seen.parse(line));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
          throw new IllegalStateException(
              "file %s is damaged: remove the folder %s, and the node rejoins as a new member"
                  .formatted(file, raftFolder),
              e);
        }
      }
    }
  }

  /** Returns a node's record; empty if the node was never seen. */
  public synchronized Optional<Seen> lastSeen(String node) {
    return Optional.ofNullable(byNode.get(node));
  }

  /** Durably removes all records. */
  public synchronized void clear() throws IOException {
    write(Map.of());
    byNode.clear();
  }

  /**
   * Durably records an incarnation if the node is unknown or the generation is higher than the
   * recorded one.
   */
  public synchronized void putIfNewer(String node, UUID incarnation, long generation)
      throws IOException {
    Seen before = byNode.get(node);
    if (before == null || generation > before.generation) {
      put(node, incarnation, generation);
    }
  }

  /** Durably replaces a node's incarnation; the recorded generation never decreases. */
  public synchronized void put(String node, UUID incarnation, long generation) throws IOException {
    Seen before = byNode.get(node);
    Seen updated =
        new Seen(
            incarnation, before == null ? generation : Math.max(generation, before.generation));
    if (updated.equals(before)) {
      return;
    }
    var all = new TreeMap<>(byNode);
    all.put(node, updated);
    write(all);
    byNode.put(node, updated);
  }

  private void write(Map<String, Seen> all) throws IOException {
    String text =
        all.entrySet().stream()
            .map(e -> e.getKey() + " " + e.getValue().id + " " + e.getValue().generation + "\n")
            .collect(Collectors.joining());
    DurableFile.write(file, ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
  }
}
