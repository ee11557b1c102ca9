package org.mesohub.api;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.query.AnswerBatch;
import org.mesohub.query.AnswerHeader;
import org.mesohub.query.AnswerSources;

/**
 * An asynchronous stream of result batches. At most one {@link #next} in flight; apart from a small
 * read-ahead, the consumer's pace is the back-pressure.
 */
public interface AnswerStream {
  AnswerHeader header();

  /**
   * The next batch turned by {@code encode} on a worker thread into what the consumer wants (so
   * that no event loop encodes), null at the end. The same function must be given every time. It is
   * applied to one batch at a time, in order, and may run ahead of this call.
   */
  <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode);

  /**
   * How many rows the whole answer has, counted in the state that it is read from; 0 where that is
   * not known beforehand.
   */
  default Future<Long> count() {
    return Future.succeededFuture(0L);
  }

  /** Where the rows come from; complete once {@link #next} gave null. */
  AnswerSources sources();

  /**
   * What came of other clusters that were asked, each once. It has every failure that affects the
   * rows returned so far, and is final when {@link #next} gave null.
   */
  default List<PeerOutcome> peers() {
    return List.of();
  }

  /** Stops and lets go of everything; idempotent. */
  void close();
}
