package org.mesohub.node.upkeep;

import java.util.function.Supplier;
import org.mesohub.node.upkeep.CompactionPlan.Needs;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.ChunkSource;

/**
 * Joins the runs of small puts amid a long compaction. Millions of rows take a minute to rewrite
 * while clients wait, and every put and query would open the thousands of runs that came meanwhile.
 * For the thread of that compaction.
 */
final class MinorCompaction {
  private final Supplier<CatalogueState> catalogue;
  private final ChunkSource chunks;
  private final Compaction compaction;
  private final Needs needs;
  private final long planned;
  private long commitSeen;

  /**
   * @param planned commit at which the long one was planned; runs up to it are left alone
   */
  MinorCompaction(
      Supplier<CatalogueState> catalogue,
      ChunkSource chunks,
      Compaction compaction,
      Needs needs,
      long planned) {
    this.catalogue = catalogue;
    this.chunks = chunks;
    this.compaction = compaction;
    this.needs = needs;
    this.planned = planned;
    this.commitSeen = planned;
  }

  /** Gives whether runs were joined. Costs nothing until enough commits have come for that. */
  boolean runIfDue() {
    CatalogueState state = catalogue.get();
    if (state.commit() - commitSeen < needs.runsMin()) {
      return false;
    }
    try {
      boolean joined = false;
      var sizes = new RunSizes(chunks, state.inline());
      for (CompactionPlan.Task task : CompactionPlan.minor(state, planned, needs, sizes)) {
        joined |= compaction.compactUnthrottled(task);
      }
      return joined;
    } finally {
      commitSeen = catalogue.get().commit(); // as of now, so that the long one gets its turns
    }
  }
}
