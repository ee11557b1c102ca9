package org.mesohub.node.recovery.offline;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.mesohub.cluster.raft.RosterFile;
import org.mesohub.node.recovery.FolderAccess;
import org.mesohub.node.recovery.OwnerGuard;
import org.mesohub.proto.internal.v1.ListedMember;
import org.mesohub.storage.placement.Roster;

/** Changes members' addresses in the folder of a stopped node. */
public final class Renumbering {
  private Renumbering() {}

  /** As {@link RosterFile#renumber}; files that root writes go to the folder's owner. */
  @SuppressWarnings("try")
  public static Roster apply(Path data, List<ListedMember> changes) throws IOException {
    Optional<String> denied = FolderAccess.problem(data);
    if (denied.isPresent()) {
      throw new IllegalStateException(denied.get());
    }
    try (var owner = OwnerGuard.of(data, FolderAccess.entries())) {
      return new RosterFile(data).renumber(changes);
    }
  }
}
