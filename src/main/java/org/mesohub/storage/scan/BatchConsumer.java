package org.mesohub.storage.scan;

import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An encoder of batches that may have nothing to send for one, as while it aggregates. A stream may
 * then drop that result and pass the next batch at once, which saves two thread handoffs.
 */
public interface BatchConsumer<T> extends Function<AnswerBatch, T> {
  /** Whether a result can be dropped. */
  boolean isEmpty(T result);

  /**
   * A consumer that applies a step to each batch first.
   *
   * @param step thread-safe, as a consumer may defer it to other threads
   */
  default Function<AnswerBatch, T> after(UnaryOperator<AnswerBatch> step) {
    return compose(step);
  }

  /**
   * Null if it needs all rows. Otherwise all its results are empty, and it needs only each
   * station's rows in time order. A stream that changes or inspects rows hides this by wrapping it.
   */
  default DaySummaries.@Nullable Reader summaries() {
    return null;
  }
}
