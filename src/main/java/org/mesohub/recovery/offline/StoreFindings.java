package org.mesohub.recovery.offline;

import java.util.List;
import java.util.Optional;
import org.mesohub.cluster.CatalogueImage;
import org.mesohub.recovery.Checkpoints;
import org.mesohub.recovery.FolderOwner;

/**
 * What a store says about the log.
 *
 * @param heads its checkpoints, newest first
 * @param checkpoint the newest of them that is intact
 */
record StoreFindings(
    Optional<FolderOwner> owner,
    boolean hasChunks,
    List<Checkpoints.Head> heads,
    Optional<CatalogueImage> checkpoint) {
  /** Of a store that is absent or cannot be read. */
  static final StoreFindings NONE =
      new StoreFindings(Optional.empty(), false, List.of(), Optional.empty());

  static StoreFindings of(OfflineStore store) {
    Checkpoints checkpoints = store.checkpoints();
    return new StoreFindings(
        store.owner(), store.hasChunks(), checkpoints.heads(), checkpoints.readNewest());
  }
}
