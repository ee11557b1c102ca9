package org.mesohub.ingest.commit;

import org.mesohub.segment.PutDiff;

/** The row counts of one put, by outcome. */
public record PutTally(
    long stored, long unchanged, long corrected, long future, AdjustedValues adjusted) {
  static final PutTally NONE = new PutTally(0, 0, 0, 0);

  public PutTally(long stored, long unchanged, long corrected, long future) {
    this(stored, unchanged, corrected, future, AdjustedValues.NONE);
  }

  PutTally plus(AdjustedValues more) {
    return new PutTally(stored, unchanged, corrected, future, adjusted.plus(more));
  }

  PutTally plus(PutDiff.Counts counts, long moreFuture) {
    return new PutTally(
        stored + counts.stored(),
        unchanged + counts.unchanged(),
        corrected + counts.corrected(),
        future + moreFuture,
        adjusted);
  }

  /** With some rows counted anew. */
  PutTally recounted(PutDiff.Counts before, PutDiff.Counts after) {
    return new PutTally(
        stored - before.stored() + after.stored(),
        unchanged - before.unchanged() + after.unchanged(),
        corrected - before.corrected() + after.corrected(),
        future,
        adjusted);
  }

  boolean changes() {
    return stored + corrected > 0;
  }
}
