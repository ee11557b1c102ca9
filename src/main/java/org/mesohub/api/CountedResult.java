package org.mesohub.api;

import io.vertx.core.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.BatchConsumer;
import org.mesohub.storage.scan.DaySummaries;

/**
 * A result that counts its {@link #removedValues} in the batches that it returns. It belongs after
 * every step that drops rows or columns.
 */
public class CountedResult extends ForwardingResult {
  private final AtomicLong removed = new AtomicLong();

  public CountedResult(AnswerStream result) {
    super(result);
  }

  @Override
  public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
    return delegate.next(
        encode instanceof BatchConsumer<T> consumer
            ? counting(consumer)
            : batch -> encode.apply(count(batch)));
  }

  private AnswerBatch count(AnswerBatch batch) {
    removed.addAndGet(batch.removedValues());
    return batch;
  }

  /** Keeps the shortcuts that a consumer offers to the scan. */
  private <T> BatchConsumer<T> counting(BatchConsumer<T> consumer) {
    return new BatchConsumer<>() {
      @Override
      public T apply(AnswerBatch batch) {
        return consumer.apply(count(batch));
      }

      @Override
      public boolean isEmpty(T result) {
        return consumer.isEmpty(result);
      }

      @Override
      public Function<AnswerBatch, T> after(UnaryOperator<AnswerBatch> step) {
        return consumer.after(batch -> count(step.apply(batch)));
      }

      @Override
      public DaySummaries.@Nullable Reader summaries() {
        return consumer.summaries();
      }
    };
  }

  @Override
  public long removedValues() {
    return removed.get() + removedAtPeers();
  }
}
