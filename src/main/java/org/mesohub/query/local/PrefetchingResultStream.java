package org.mesohub.query.local;

import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.ResultDrain;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.BatchConsumer;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPool;

/**
 * Streams a result by pulling its cursor on a worker, one batch ahead of the consumer: while the
 * consumer writes a batch the next is computed, and nothing beyond it.
 */
final class PrefetchingResultStream implements AnswerStream {
  /** How long batches without output may keep a worker before other queries get it. */
  private static final long TURN_NANOS = 5_000_000;

  /** A scan holds the current batch and the two that it computes ahead. */
  private static final int BATCHES_HELD = 3;

  private final HeapPool.Reservation heap = HeapPool.PROCESS.reservation();

  /** The default 64 scans take at most half of the pool, so that they cannot block puts. */
  private static final long CHARGE_MAX = HeapPlan.POOL.bytes() / 128;

  private final Answer answer;
  private final LongSupplier count;
  private final WorkerExecutor workers;
  private final Runnable onClose;
  private final AtomicBoolean closed = new AtomicBoolean();
  private @Nullable Future<?> ahead;
  private boolean ended;
  private boolean asked;
  private boolean pulled;
  private boolean refusable;

  /**
   * @param count counts the rows of the whole answer; blocks
   * @param refusable whether it fails as OVERLOADED if the pool has no room at its first batch
   */
  PrefetchingResultStream(
      Answer answer,
      LongSupplier count,
      WorkerExecutor workers,
      boolean refusable,
      Runnable onClose) {
    this.refusable = refusable;
    this.answer = answer;
    this.count = count;
    this.workers = workers;
    this.onClose = onClose;
  }

  @Override
  public AnswerHeader header() {
    return answer.header();
  }

  @Override
  public AnswerSources sources() {
    return answer.sources();
  }

  @Override
  public Future<Long> count() {
    return ApiErrors.translated(workers.executeBlocking(count::getAsLong, false));
  }

  @Override
  @SuppressWarnings("unchecked") // the contract of next: the same function every time
  public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
    if (ended) {
      return Future.succeededFuture(null);
    }
    if (asked) {
      // Two at once would lose a batch without a trace.
      throw new IllegalStateException("the previous batch has not arrived yet");
    }
    asked = true;
    Future<@Nullable T> current = (Future<@Nullable T>) ahead;
    if (current == null) {
      current = compute(encode);
    }
    ahead = null;
    // Part of the chain, not a listener beside it: what follows must find the answer settled.
    return current.transform((value, failure) -> {
      asked = false;
      if (failure != null) {
        close();
        return Future.failedFuture(ApiErrors.toApi(failure));
      }
      if (value == null && closed.get()) {
        return Future.failedFuture(ResultDrain.cancelled());
      }
      if (value == null) {
        ended = true;
        close();
      } else if (!closed.get()) {
        ahead = compute(encode);
      }
      return Future.succeededFuture(value);
    });
  }

  private <T> Future<@Nullable T> compute(Function<AnswerBatch, T> encode) {
    return workers.executeBlocking(() -> pull(encode), false);
  }

  private <T> @Nullable T pull(Function<AnswerBatch, T> encode) {
    long start = System.nanoTime();
    if (!pulled && encode instanceof BatchConsumer<T> consumer) {
      Optional.ofNullable(consumer.summaries()).ifPresent(answer::offerSummaries);
    }
    pulled = true;
    for (AnswerBatch batch; (batch = answer.next()) != null; ) {
      charge(batch.rows());
      T result = encode.apply(batch);
      if (!(encode instanceof BatchConsumer<T> consumer && consumer.isEmpty(result))
          || System.nanoTime() - start > TURN_NANOS) {
        return result;
      }
    }
    return null;
  }

  private void charge(ObservationBatch batch) {
    long cells = (long) batch.rows() * (batch.columns().size() + 1);
    if (!heap.growTo(Math.min(CHARGE_MAX, BATCHES_HELD * cells * CellLimits.CELL_BYTES))
        && refusable) {
      throw ApiException.overloaded(
          "the work in progress leaves no heap for this query; try again later, or select fewer rows");
    }
    refusable = false;
  }

  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      heap.close();
      try {
        answer.close();
      } finally {
        onClose.run();
      }
    }
  }
}
