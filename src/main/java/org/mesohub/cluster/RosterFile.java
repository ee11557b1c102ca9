package org.mesohub.cluster;

import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.mesohub.catalog.Rosters;
import org.mesohub.disk.DurableFile;
import org.mesohub.placement.Members;
import org.mesohub.placement.Membership;
import org.mesohub.placement.Roster;
import org.mesohub.proto.internal.v1.ChangeMembers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last known cluster configuration, in the file {@code members} beside the log. It says which
 * nodes to contact and accept until the log is available, as the configuration file may be
 * outdated.
 */
public final class RosterFile {
  private static final Logger LOG = LoggerFactory.getLogger(RosterFile.class);
  private static final String FILE = "members";

  private final Path file;

  /**
   * @param data folder of the node
   */
  public RosterFile(Path data) {
    this.file = data.resolve("raft").resolve(FILE);
  }

  /**
   * Returns a membership that starts from the stored members, or else the configured ones, and then
   * follows the catalogue. Changes are saved to this file.
   */
  public Membership membership(Members configured, CatalogueMachine machine) {
    var membership = new Membership(configured);
    membership.agreed(read());
    machine.onRoster(
        roster -> {
          membership.agreed(roster);
          if (roster.epoch() >= membership.epoch()) { // skips old rosters during replay
            write(roster);
          }
        });
    return membership;
  }

  /** Returns the stored roster, or {@link Roster#NONE} if the file is missing or damaged. */
  Roster read() {
    if (!Files.exists(file)) {
      return Roster.NONE;
    }
    try {
      var members = ChangeMembers.newBuilder();
      TextFormat.merge(Files.readString(file), members);
      return Rosters.of(members.build());
    } catch (IOException | IllegalArgumentException e) {
      LOG.warn("{} is damaged; using the configured members until the log is replayed", file, e);
      return Roster.NONE;
    }
  }

  /** Stores a roster durably; an I/O failure is only logged. */
  void write(Roster roster) {
    try {
      store(file, Rosters.entry(roster).getChangeMembers());
    } catch (IOException e) {
      LOG.warn("{} cannot be written", file, e);
    }
  }

  private static void store(Path file, ChangeMembers members) throws IOException {
    Files.createDirectories(file.getParent());
    DurableFile.write(
        file, StandardCharsets.UTF_8.encode(TextFormat.printer().printToString(members)));
  }
}
