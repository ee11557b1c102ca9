package org.mesohub.cluster.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.mesohub.disk.DurableFile;
import org.mesohub.proto.internal.v1.Greeting.Standing;

/**
 * The incarnation of a node's log: a random id that is stored in its folder and lost with it. A
 * node that returns without its log is a new incarnation, which knows nothing of its predecessor's
 * votes and acknowledgements.
 *
 * @param id random
 * @param standing how far it has come
 * @param life counted from 1 over all incarnations of the node; 0 while it does not know
 */
public record Incarnation(UUID id, Standing standing, long life) {
  private static final String FILE = "incarnation";

  /**
   * That of a folder, which is given one when it has none. A folder with a log that is older than
   * incarnations holds a member's. One that was left while it joined is begun anew by another
   * incarnation: its log may name it among the voters of long ago, and it may have voted already.
   * So is one whose log is lost and the rest is there.
   */
  public static Incarnation of(Path raftFolder, Path group) throws IOException {
    boolean hasLog = Files.isDirectory(group);
    Path file = raftFolder.resolve(FILE);
    if (!Files.exists(file)) {
      Files.createDirectories(raftFolder);
      return made(raftFolder, hasLog ? Standing.MEMBER : Standing.NEW);
    }
    Incarnation found = read(raftFolder, file);
    if (found.standing == Standing.ADDED || hasLog == (found.standing == Standing.MEMBER)) {
      return found;
    }
    // It was to be opened for the first time when the node ended: nothing was in it.
    boolean neverOpened =
        found.standing == Standing.MEMBER && !Files.exists(raftFolder.resolve(RaftFolder.IDENTITY));
    return neverOpened ? found : anew(raftFolder, group);
  }

  /**
   * One whose log is there and must not vote any more. It is not new, so no cluster begins with it;
   * it becomes durable, and the log is removed, when the others have let it go.
   */
  public static Incarnation lost() {
    return new Incarnation(UUID.randomUUID(), Standing.JOINING, 0);
  }

  /** Another incarnation, in place of the one before and its log. */
  public static Incarnation anew(Path raftFolder, Path group) throws IOException {
    Incarnation anew = made(raftFolder, Standing.NEW);
    RaftFolder.empty(raftFolder, group);
    return anew;
  }

  private static Incarnation made(Path raftFolder, Standing standing) throws IOException {
    var made = new Incarnation(UUID.randomUUID(), standing, standing == Standing.MEMBER ? 1 : 0);
    made.write(raftFolder);
    return made;
  }

  private static Incarnation read(Path raftFolder, Path file) throws IOException {
    String[] words = Files.readString(file).strip().split(" ", -1);
    try {
      Standing standing = Standing.valueOf(words[1]);
      long before = standing == Standing.MEMBER ? 1 : 0; // a release that did not count
      return new Incarnation(
          UUID.fromString(words[0]),
          standing,
          words.length > 2 ? Long.parseLong(words[2]) : before);
    } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
      throw new IllegalStateException(
          "file %s is damaged: remove the folder %s, and the node rejoins as a new member"
              .formatted(file, raftFolder),
          e);
    }
  }

  /** The same at another standing, durable. */
  public Incarnation become(Path raftFolder, Standing next, long nextLife) throws IOException {
    var moved = new Incarnation(id, next, nextLife);
    moved.write(raftFolder);
    return moved;
  }

  private void write(Path raftFolder) throws IOException {
    String text = id + " " + standing + " " + life + "\n";
    DurableFile.write(
        raftFolder.resolve(FILE), ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
  }
}
