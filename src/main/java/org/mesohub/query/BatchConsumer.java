package org.mesohub.query;

import java.util.function.Function;

/**
 * An encoder of batches that may have nothing to send for one, as while it aggregates. A stream may
 * then drop that result and pass the next batch at once, which saves two thread handoffs.
 */
public interface BatchConsumer<T> extends Function<AnswerBatch, T> {
  /** Whether a result can be dropped. */
  boolean isEmpty(T result);
}
