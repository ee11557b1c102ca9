package org.mesohub.node.recovery.offline;

import java.io.IOException;
import java.util.Optional;
import org.mesohub.cluster.raft.CatalogueImage;
import org.mesohub.cluster.raft.LogSalvage;

/**
 * The latest catalogue that the intact parts of a log and a checkpoint give together.
 *
 * @param source what it was made from, for the report
 * @param rival what a log of another history than the checkpoint would give
 */
record CatalogueChoice(CatalogueImage image, String source, Optional<CatalogueImage> rival) {
  static final String CHECKPOINT = "the store's checkpoint";

  /** From a log alone. */
  static CatalogueChoice of(LogSalvage log) throws IOException {
    return new CatalogueChoice(log.furthest(), "the log's snapshots and entries", Optional.empty());
  }

  /** Where the two disagree the checkpoint wins: the store has its chunks. */
  static CatalogueChoice of(LogSalvage log, CatalogueImage checkpoint) throws IOException {
    CatalogueChoice ofLog = of(log);
    if (ofLog.image.history().conflictsWith(checkpoint.history())
        || log.conflictsWith(checkpoint.history())) {
      return new CatalogueChoice(checkpoint, CHECKPOINT, Optional.of(ofLog.image));
    }
    CatalogueImage continued = log.replayOnto(checkpoint);
    long index = continued.history().lastIndex();
    if (ofLog.image.history().lastIndex() >= index) {
      return ofLog;
    }
    long entries = index - checkpoint.history().lastIndex();
    return new CatalogueChoice(
        continued,
        entries == 0 ? CHECKPOINT : CHECKPOINT + " and " + entries + " log entries after it",
        Optional.empty());
  }

  /** Whether nothing at all was found. */
  boolean isEmpty() {
    return image.history().lastIndex() < 0;
  }
}
