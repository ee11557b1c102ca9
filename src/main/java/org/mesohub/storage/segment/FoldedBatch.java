package org.mesohub.storage.segment;

import org.mesohub.observation.ObservationBatch;

/**
 * A batch of rows after version resolution: one per key, in key order, with the winning value of
 * each column.
 *
 * @param flags per row, bit 0 ({@link #FUTURE}): stamped later than the commit time of its newest
 *     version; null when all are 0
 */
@SuppressWarnings("ArrayRecordComponent")
public record FoldedBatch(ObservationBatch rows, byte @org.jspecify.annotations.Nullable [] flags) {
  /** The row is stamped later than the commit it came with. */
  public static final byte FUTURE = 1;
}
