package org.mesohub.api;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerSources;

/**
 * An asynchronous stream of result batches. At most one {@link #next} in flight; apart from a small
 * read-ahead, the consumer's pace is the back-pressure.
 */
public interface AnswerStream {
  AnswerHeader header();

  /**
   * Returns the next batch, or null at the end.
   *
   * @param encode converts a batch on a worker thread, never on an event loop. It must be the same
   *     in every call. It is applied to one batch at a time, in order, and may run ahead of this
   *     call.
   */
  <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode);

  /** Counts the rows of the whole result in its snapshot; 0 if that is not known in advance. */
  default Future<Long> count() {
    return Future.succeededFuture(0L);
  }

  /** The sources and licences of the rows; complete once {@link #next} has returned null. */
  AnswerSources sources();

  /**
   * One outcome for each queried peer. Includes every failure that affects the rows returned so
   * far, and is final once {@link #next} has returned null.
   */
  default List<PeerOutcome> peers() {
    return List.of();
  }

  /**
   * How many values of the returned rows and columns {@code Quality.REMOVE} has left out; complete
   * once {@link #next} has returned null. Only a {@link CountedResult}, such as every result of a
   * request's context, counts them.
   */
  default long removedValues() {
    return 0;
  }

  /** The part of {@link #removedValues} that peers report when their rows end. */
  default long removedAtPeers() {
    return 0;
  }

  /**
   * Releases the resources; idempotent. Before the end, it cancels the read: {@link #next} then
   * fails rather than end early.
   */
  void close();
}
