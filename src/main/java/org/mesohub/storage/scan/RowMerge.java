package org.mesohub.storage.scan;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;

/**
 * A merge of ordered inputs that the caller feeds without blocking. Used by one thread at a time.
 */
public interface RowMerge {
  /** Columns of all batches, by position. */
  List<Column> columns();

  /** Inputs that must give a batch, or end, before {@link #next} may be called. */
  List<Integer> wants();

  /** Takes the next rows of an input: at least one, in order after those before. */
  void give(int source, AnswerBatch batch);

  /** An input has no more rows. */
  void end(int source);

  /** The next 1 to 8,192 rows; null when the merge {@link #wants} input, or at its end. */
  @Nullable AnswerBatch next();

  /** How many rows of the result came from an input. */
  long taken(int source);
}
