package org.mesohub.federation.query;

import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ForwardingResult;
import org.mesohub.storage.scan.AnswerBatch;

/** A result stream whose first batch was read to learn whether it has rows. */
final class PeekedResult extends ForwardingResult {

  private final WorkerExecutor workers;
  private @Nullable AnswerBatch first;
  private boolean empty;

  private PeekedResult(AnswerStream result, WorkerExecutor workers) {
    super(result);
    this.workers = workers;
  }

  static Future<PeekedResult> of(AnswerStream result, WorkerExecutor workers) {
    var peeked = new PeekedResult(result, workers);
    return result
        .next(Function.identity())
        .onFailure(e -> result.close())
        .map(batch -> {
          peeked.first = batch;
          peeked.empty = batch == null;
          return peeked;
        });
  }

  boolean isEmpty() {
    return empty;
  }

  /**
   * Encodes every batch here. Given the encoder, the underlying stream's read-ahead would run it on
   * the second batch before, or while, it runs on the first.
   */
  @Override
  public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
    Future<@Nullable AnswerBatch> next =
        first != null || empty ? Future.succeededFuture(first) : delegate.next(Function.identity());
    first = null;
    return next.compose(batch ->
        batch == null
            ? Future.succeededFuture()
            : workers.executeBlocking(() -> encode.apply(batch), false).onFailure(e -> close()));
  }

  @Override
  public Future<Long> count() {
    return empty ? Future.succeededFuture(0L) : delegate.count(); // an empty one is closed already
  }
}
