package org.mesohub.storage.segment;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is to be written.
 *
 * @param changed in key order, one row per key; null when nothing changes
 * @param created per row of {@code changed}: whether its key is new in the store; empty when
 *     nothing changes
 * @param counts by put
 */
@SuppressWarnings("ArrayRecordComponent")
public record PutChanges(
    @Nullable VersionBatch changed, boolean[] created, List<PutCounts> counts) {
  /** Whether another diff of the same rows writes the same cells, even if its counts differ. */
  public boolean writesTheSame(PutChanges other) {
    return changed == null || other.changed == null
        ? changed == null && other.changed == null
        : Batches.haveSameCells(changed, other.changed);
  }

  /**
   * Limits the extended rows to those of an earlier diff of the same rows. A row still corrects a
   * value that this diff was made to ignore.
   */
  public PutChanges extendingAtMost(PutChanges earlier) {
    List<PutCounts> limited = new ArrayList<>();
    for (int put = 0; put < counts.size(); put++) {
      PutCounts own = counts.get(put);
      long extended = Math.min(own.extended(), earlier.counts.get(put).extended());
      limited.add(new PutCounts(own.stored(), own.unchanged(), own.corrected(), extended));
    }
    return new PutChanges(changed, created, limited);
  }
}
