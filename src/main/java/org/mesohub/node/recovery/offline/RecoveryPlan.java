package org.mesohub.node.recovery.offline;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.mesohub.cluster.raft.CatalogueImage;
import org.mesohub.node.recovery.FolderOwner;
import org.mesohub.storage.segment.ChunkId;

/**
 * What an inspection found, and what is to be done about it.
 *
 * @param rewriteOwner whether {@code node.properties} is missing or wrong
 * @param store what is done to the store
 * @param chunks those that a rebuilt store is to have
 * @param log the catalogue of the new log; empty when the log stays
 * @param pin whether the old log may have commits that the new one lacks
 * @param report the same for people
 */
record RecoveryPlan(
    FolderOwner owner,
    boolean rewriteOwner,
    StoreAction store,
    Set<ChunkId> chunks,
    Optional<CatalogueImage> log,
    boolean pin,
    Recovery.Report report) {

  enum StoreAction {
    NONE,
    /** Its files are intact but for the records of format and owner. */
    RELABEL,
    /** The intact chunks are copied into a new file. */
    REBUILD
  }

  /** One line for the folder that is set aside. */
  String reason() {
    List<String> lost = report.losses();
    return "replaced by 'mesohub recover'" + (lost.isEmpty() ? "" : "; lost: " + lost.get(0));
  }
}
