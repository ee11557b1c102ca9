package org.mesohub.storage.scan;

import org.jspecify.annotations.Nullable;

/**
 * A blocking cursor over the result batches of a query, pulled by one thread at a time. Pulling
 * computes and may block on storage, so it must not run on an event loop.
 */
public interface Answer extends AutoCloseable {
  AnswerHeader header();

  /** Before the first batch, lets the only consumer of the rows take summaries instead of some. */
  default void offerSummaries(DaySummaries.Reader reader) {}

  /** The next batch of 1 to 8,192 rows, null at the end. */
  @Nullable AnswerBatch next();

  /** Where the rows come from; complete once {@link #next} gave null. */
  AnswerSources sources();

  /** Stops early and lets go of everything; idempotent, callable from any thread. */
  @Override
  void close();
}
