package org.mesohub.cluster.raft.folder;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.mesohub.proto.internal.v1.Greeting.Standing;
import org.mesohub.support.disk.DurableFile;

/**
 * The incarnation of a node's log: a random id that is stored in its folder and lost with it. A
 * node that returns without its log is a new incarnation, which knows nothing of its predecessor's
 * votes and acknowledgements.
 *
 * @param id random
 * @param standing its state in the join handshake
 * @param generation counted from 1 over all incarnations of the node; 0 while unknown
 */
public record Incarnation(UUID id, Standing standing, long generation) {
  private static final String FILE = "incarnation";

  /**
   * Loads a folder's incarnation, creating one if it has none. A log that predates incarnations
   * belongs to a member. The incarnation is replaced if its log is lost, or if the node stopped
   * while joining: that log may list it in an outdated voter set, and it may have voted already.
   */
  public static Incarnation of(Path raftFolder, Path group) throws IOException {
    boolean hasLog = Files.isDirectory(group);
    Path file = raftFolder.resolve(FILE);
    if (!Files.exists(file)) {
      Files.createDirectories(raftFolder);
      return create(raftFolder, hasLog ? Standing.MEMBER : Standing.NEW);
    }
    Incarnation found = read(raftFolder, file);
    if (found.standing == Standing.ADDED || hasLog == (found.standing == Standing.MEMBER)) {
      return found;
    }
    // The node stopped before its log first opened, so nothing was lost.
    boolean neverOpened =
        found.standing == Standing.MEMBER && !Files.exists(raftFolder.resolve(RaftFolder.IDENTITY));
    return neverOpened ? found : replace(raftFolder, group);
  }

  /**
   * Returns an in-memory incarnation for a node whose log must no longer vote. It is not NEW, so it
   * cannot bootstrap a cluster. It is persisted, and the log deleted, once the node has been
   * removed from the voters.
   */
  public static Incarnation lost() {
    return new Incarnation(UUID.randomUUID(), Standing.JOINING, 0);
  }

  /** Creates a new incarnation and deletes the previous one's log. */
  public static Incarnation replace(Path raftFolder, Path group) throws IOException {
    Incarnation fresh = create(raftFolder, Standing.NEW);
    RaftFolder.deleteLog(raftFolder, group);
    return fresh;
  }

  private static Incarnation create(Path raftFolder, Standing standing) throws IOException {
    var created = new Incarnation(UUID.randomUUID(), standing, standing == Standing.MEMBER ? 1 : 0);
    created.write(raftFolder);
    return created;
  }

  private static Incarnation read(Path raftFolder, Path file) throws IOException {
    String[] fields = Files.readString(file).strip().split(" ", -1);
    try {
      Standing standing = Standing.valueOf(fields[1]);
      long defaultGeneration = standing == Standing.MEMBER ? 1 : 0; // older releases store none
      return new Incarnation(
          UUID.fromString(fields[0]),
          standing,
          fields.length > 2 ? Long.parseLong(fields[2]) : defaultGeneration);
    } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
      throw new IllegalStateException(
          "file %s is damaged: remove the folder %s, and the node rejoins as a new member"
              .formatted(file, raftFolder),
          e);
    }
  }

  /** Persists and returns this incarnation with a new handshake state and generation. */
  public Incarnation transition(Path raftFolder, Standing next, long nextGeneration)
      throws IOException {
    var updated = new Incarnation(id, next, nextGeneration);
    updated.write(raftFolder);
    return updated;
  }

  private void write(Path raftFolder) throws IOException {
    String text = id + " " + standing + " " + generation + "\n";
    DurableFile.write(
        raftFolder.resolve(FILE), ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
  }
}
