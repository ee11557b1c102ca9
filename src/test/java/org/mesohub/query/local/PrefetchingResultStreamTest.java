package org.mesohub.query.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.api.ResultDrain;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPool;

class PrefetchingResultStreamTest {
  private static final int BATCHES = 500;

  private final Vertx vertx = Vertx.vertx();
  private final CountDownLatch gate = new CountDownLatch(1);

  @AfterEach
  void close() throws Exception {
    gate.countDown();
    vertx.close().toCompletionStage().toCompletableFuture().get(20, TimeUnit.SECONDS);
  }

  @Test
  void givesEveryBatchOnceAndInOrderThroughAChainOfFutures() throws Exception {
    for (int round = 0; round < 20; round++) {
      var stream = answer(new Numbered());
      var got = new ArrayList<Integer>();
      Promise<Void> done = Promise.promise();
      vertx.runOnContext(ignored -> pull(stream, got, done));
      done.future().toCompletionStage().toCompletableFuture().get(20, TimeUnit.SECONDS);
      assertThat(got)
          .as("round %d", round)
          .isEqualTo(IntStream.rangeClosed(1, BATCHES).boxed().toList());
    }
  }

  @Test
  void refusesASecondCallWhileOneIsUnderWay() throws Exception {
    var stream =
        answer(
            new Numbered() {
              @Override
              public @Nullable AnswerBatch next() {
                try {
                  gate.await();
                } catch (InterruptedException e) {
                  Thread.currentThread().interrupt();
                }
                return super.next();
              }
            });
    Future<Integer> first = stream.next(batch -> batch.rows().rows());
    assertThatThrownBy(() -> stream.next(batch -> batch.rows().rows()))
        .isInstanceOf(IllegalStateException.class);
    gate.countDown();
    assertThat(first.toCompletionStage().toCompletableFuture().get(20, TimeUnit.SECONDS))
        .isEqualTo(1);
  }

  @Test
  void aFullPoolRefusesOnlyLargeScansThatHaveNotBegun() {
    long free = HeapPool.PROCESS.freeBytes();
    var begun = answer(new Large());
    var small = answer(new Numbered());
    rows(begun);
    assertThat(HeapPool.PROCESS.freeBytes()).isLessThan(free);

    try (var others = HeapPool.PROCESS.reservation()) {
      others.growTo(HeapPlan.HEAP_BYTES);

      assertThatThrownBy(() -> rows(answer(new Large()))).hasMessageContaining("leaves no heap");
      assertThat(List.of(rows(begun), rows(begun), rows(small)))
          .containsExactly(200_000, 300_000, 1);
    } finally {
      begun.close();
      small.close();
      HeapPool.PROCESS.makeRoom(0);
    }
    assertThat(HeapPool.PROCESS.freeBytes()).isGreaterThanOrEqualTo(free);
  }

  @Test
  void aResultThatIsClosedEarlyDoesNotLookComplete() {
    var stream = answer(new Numbered());
    assertThatThrownBy(() -> ResultDrain.into(stream, batch -> stream.close()).await())
        .hasMessageContaining("cancelled");
  }

  private static int rows(PrefetchingResultStream stream) {
    return stream.next(batch -> batch.rows().rows()).await();
  }

  /** As the adapters do it: what maps failures stands between the answer and its consumer. */
  private static void pull(PrefetchingResultStream stream, List<Integer> got, Promise<Void> done) {
    stream
        .next(batch -> batch.rows().rows())
        .recover(Future::failedFuture)
        .onComplete(
            rows -> {
              if (rows == null) {
                done.complete();
              } else {
                got.add(rows);
                try {
                  pull(stream, got, done);
                } catch (RuntimeException e) {
                  done.tryFail(e);
                }
              }
            },
            done::tryFail);
  }

  private PrefetchingResultStream answer(Answer answer) {
    return new PrefetchingResultStream(
        answer, () -> 0, vertx.createSharedWorkerExecutor("answers", 4), true, () -> {});
  }

  /** Batches that claim 1, 2, 3, … rows. */
  private static class Numbered implements Answer {
    private final AtomicInteger given = new AtomicInteger();

    @Override
    public AnswerHeader header() {
      return new AnswerHeader(1, List.of());
    }

    @Override
    public AnswerSources sources() {
      return new AnswerSources();
    }

    @Override
    public @Nullable AnswerBatch next() {
      int rows = given.incrementAndGet();
      return rows > BATCHES ? null : batch(rows);
    }

    @Override
    public void close() {}
  }

  private static final class Large extends Numbered {
    @Override
    public AnswerBatch next() {
      return batch(100_000 * super.next().rows().rows());
    }
  }

  private static AnswerBatch batch(int rows) {
    return new AnswerBatch(
        new ObservationBatch(rows, List.of(), new int[0], new long[0], List.of()),
        null,
        List.of(),
        null);
  }
}
