package org.mesohub.storage.scan.result;

import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TextLengths;
import org.mesohub.storage.scan.AnswerBatch;

/**
 * Splits a result batch into slices of small serialized size: a writer spends bytes on every cell,
 * absent ones too, and on every occurrence of a text. Not thread-safe.
 */
public final class ResultSlicer {
  /** Characters of text at which a slice ends. */
  private static final int TEXT_CHARS_MAX = 2 << 20;

  private final AnswerBatch batch;
  private final TextLengths texts;
  private int next;

  public ResultSlicer(AnswerBatch batch) {
    this.batch = batch;
    this.texts = new TextLengths(batch.rows());
  }

  /** The next slice, which is the batch itself if that is small; null at the end. */
  public @Nullable AnswerBatch next() {
    ObservationBatch rows = batch.rows();
    int from = next;
    if (from == rows.rows()) {
      return null;
    }
    int to = Math.min(rows.rows(), from + ResultBatches.rowsMax(rows.columns().size()));
    next = texts.isEmpty() ? to : endOfTexts(from, to);
    return batch.part(from, next);
  }

  private int endOfTexts(int from, int to) {
    int row = from;
    for (long chars = 0; row < to && chars < TEXT_CHARS_MAX; row++) {
      chars += texts.of(row);
    }
    return row;
  }
}
