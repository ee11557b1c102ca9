package org.mesohub.query;

import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TextLengths;

/**
 * Cuts a batch into slices that are small once they are written out: a writer spends bytes on every
 * cell, absent ones too, and on a text each time it occurs. Not thread-safe.
 */
final class AnswerSlices {
  /** Characters of text at which a slice ends. */
  private static final int TEXT_CHARS_MAX = 2 << 20;

  private final AnswerBatch batch;
  private final TextLengths texts;
  private int next;

  AnswerSlices(AnswerBatch batch) {
    this.batch = batch;
    this.texts = new TextLengths(batch.rows());
  }

  /** The next slice, which is the batch itself if that is small; null at the end. */
  @Nullable AnswerBatch next() {
    ObservationBatch rows = batch.rows();
    int from = next;
    if (from == rows.rows()) {
      return null;
    }
    int to = Math.min(rows.rows(), from + AnswerBatches.rowsMax(rows.columns().size()));
    next = texts.isEmpty() ? to : endOfTexts(from, to);
    return AnswerBatches.slice(batch, from, next);
  }

  private int endOfTexts(int from, int to) {
    int row = from;
    for (long chars = 0; row < to && chars < TEXT_CHARS_MAX; row++) {
      chars += texts.of(row);
    }
    return row;
  }
}
