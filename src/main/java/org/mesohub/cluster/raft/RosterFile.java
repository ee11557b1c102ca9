package org.mesohub.cluster.raft;

import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.mesohub.cluster.raft.folder.RaftFolder;
import org.mesohub.proto.internal.v1.ChangeMembers;
import org.mesohub.proto.internal.v1.ListedMember;
import org.mesohub.storage.catalog.Rosters;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;
import org.mesohub.storage.placement.Roster;
import org.mesohub.support.disk.DurableFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last known cluster configuration, in the file {@code members} beside the log. It says which
 * nodes to contact and accept until the log is available, as the configuration file may be
 * outdated.
 *
 * <p>Addresses that were changed offline are also in the file {@code moves}. They override those of
 * every roster, whatever its epoch, until a leader has committed them.
 */
public final class RosterFile {
  private static final Logger LOG = LoggerFactory.getLogger(RosterFile.class);
  private static final String FILE = "members";

  private final Path file;
  private final Path moves;

  /**
   * @param data folder of the node
   */
  public RosterFile(Path data) {
    this.file = data.resolve("raft").resolve(FILE);
    this.moves = file.resolveSibling("moves");
  }

  /**
   * Returns a membership that starts from the stored members, or else the configured ones, and then
   * follows the catalogue. Changes are saved to this file.
   */
  public Membership membership(Members configured, CatalogueMachine machine) {
    var membership = new Membership(configured);
    Roster stored = read();
    ChangeMembers pending = load(moves);
    long movedMicros = moves.toFile().lastModified() * 1_000;
    membership.moveBy(roster -> moved(roster, pending));
    membership.agreed(stored);
    machine.onRoster(roster -> {
      if (roster.epoch() < membership.epoch()) {
        return; // an old roster during replay
      }
      boolean superseded =
          roster.epoch() > stored.epoch() && machine.state().timeMicros() > movedMicros;
      if (superseded || membership.moved(roster).equals(roster)) {
        membership.moveBy(UnaryOperator.identity());
        moves.toFile().delete();
      }
      membership.agreed(roster);
      write(membership.moved(roster));
    });
    return membership;
  }

  /**
   * Changes members' addresses in the folder of a stopped node, and returns its new roster.
   *
   * @param changes the id and the fields to replace of each; this folder may not know all ids yet
   * @throws IllegalArgumentException if the result is invalid
   * @throws IllegalStateException if the node is running
   */
  @SuppressWarnings("try")
  public Roster renumber(List<ListedMember> changes) throws IOException {
    Roster stored = read();
    if (changes.stream().allMatch(change -> stored.member(change.getId()).isEmpty())) {
      throw new IllegalArgumentException(
          "%s lists none of these members, but %s: check the ids and the data folder"
              .formatted(file, stored.all().stream().map(Member::id).toList()));
    }
    try (var lock = RaftFolder.lock(Objects.requireNonNull(file.getParent()))) {
      ChangeMembers pending = load(moves).toBuilder().addAllMembers(changes).build();
      Roster next = Rosters.moved(read(), pending.getMembersList());
      store(moves, pending);
      store(file, Rosters.entry(next).getChangeMembers());
      return next;
    }
  }

  private Roster moved(Roster roster, ChangeMembers pending) {
    try {
      return Rosters.moved(roster, pending.getMembersList());
    } catch (IllegalArgumentException e) {
      LOG.warn("{} is ignored: {}; run 'mesohub node renumber' again", moves, e.getMessage());
      return roster;
    }
  }

  /** Returns the stored roster, or {@link Roster#NONE} if the file is missing or damaged. */
  public Roster read() {
    try {
      return Files.exists(file) ? Rosters.of(load(file)) : Roster.NONE;
    } catch (IllegalArgumentException e) {
      LOG.warn("{} is damaged; using the configured members until the log is replayed", file, e);
      return Roster.NONE;
    }
  }

  /** Returns no members if the file is missing or unreadable. */
  private static ChangeMembers load(Path file) {
    try {
      return TextFormat.parse(
          Files.exists(file) ? Files.readString(file) : "", ChangeMembers.class);
    } catch (IOException e) {
      LOG.warn("{} is ignored: {}", file, e.toString());
      return ChangeMembers.getDefaultInstance();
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
