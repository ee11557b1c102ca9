package org.mesohub.node.recovery.offline;

import java.util.List;
import java.util.Optional;
import org.mesohub.cluster.raft.CatalogueImage;
import org.mesohub.node.recovery.Checkpoints;
import org.mesohub.node.recovery.FolderOwner;
import org.mesohub.storage.store.Identity;

/**
 * What a store says about the log.
 *
 * @param heads its checkpoints, newest first
 * @param checkpoint the newest of them that is usable
 * @param isJournalCut whether that one has lost its older commit records
 */
record StoreFindings(
    Optional<FolderOwner> owner,
    boolean hasChunks,
    List<Checkpoints.Head> heads,
    Optional<CatalogueImage> checkpoint,
    boolean isJournalCut) {
  /** Of a store that is absent or cannot be read. */
  static final StoreFindings NONE =
      new StoreFindings(Optional.empty(), false, List.of(), Optional.empty(), false);

  static StoreFindings of(OfflineStore store) {
    Checkpoints checkpoints = store.checkpoints();
    Optional<CatalogueImage> intact = checkpoints.readIntact();
    Optional<CatalogueImage> usable = intact.or(checkpoints::readNewest);
    return new StoreFindings(
        store.owner(),
        store.hasChunks(),
        checkpoints.heads(),
        usable,
        intact.isEmpty() && usable.isPresent());
  }

  /**
   * The owner with unreadable names filled in. The cluster comes from the checkpoint, so that
   * another cluster's database is still recognised.
   */
  Optional<FolderOwner> completedOwner(String configuredNode) {
    return owner.map(stored ->
        new FolderOwner(
            stored.cluster().equals(Identity.UNREADABLE) && checkpoint.isPresent()
                ? checkpoint.get().state().clusterId()
                : stored.cluster(),
            stored.node().equals(Identity.UNREADABLE) ? configuredNode : stored.node()));
  }
}
