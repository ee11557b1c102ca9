package org.mesohub.query.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.mesohub.api.Caller;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

class RetrievalTest {
  @Test
  void theQueueDelayIncludesTheWaitForABusyEventLoop() throws Exception {
    Vertx vertx = Vertx.vertx();
    try (var world = new IngestWorld()) {
      var retrieval =
          new Retrieval(
              world.catalogue,
              world.engine,
              world.pins,
              blocking(vertx),
              4,
              world.catalogue::linearizable);
      var delayNanos = new CompletableFuture<Long>();

      vertx.runOnContext(begin ->
          retrieval
              .query(Query.of(Selection.ALL))
              .onFailure(delayNanos::completeExceptionally)
              .onSuccess(answer -> {
                delayNanos.complete(retrieval.queueDelayNanos());
                answer.close();
              }));

      assertThat(delayNanos.get(1, TimeUnit.MINUTES)).isPositive();
    } finally {
      vertx.close().await();
    }
  }

  @Test
  void aSnapshotIgnoresLaterCommitsAndIsPinnedUntilItIsDone() throws Exception {
    Vertx vertx = Vertx.vertx();
    try (var world = new IngestWorld()) {
      var live =
          new Retrieval(
              world.catalogue,
              world.engine,
              world.pins,
              vertx.createSharedWorkerExecutor("reads"),
              4,
              world.catalogue::linearizable);
      world.put(new IngestWorld.Row("A", 0, 1));
      var done = new CompletableFuture<Void>();
      Retrieval fixed = live.snapshot(done).await().calledBy(Caller.ANYBODY);

      world.put(new IngestWorld.Row("A", 1, 2));

      assertThat(fixed.count(Selection.ALL, 0, Quality.KEEP).await().rows()).isEqualTo(1);
      assertThat(live.count(Selection.ALL, 0, Quality.KEEP).await().rows()).isEqualTo(2);
      assertThat(world.pins.held()).isEqualTo(1);
      done.complete(null);
      assertThat(world.pins.held()).isZero();
    } finally {
      vertx.close().await();
    }
  }

  /** Idle workers, whose results then find the event loop occupied for half a second. */
  private static WorkerExecutor blocking(Vertx vertx) {
    return new WorkerExecutor() {
      @Override
      public <T> Future<T> executeBlocking(Callable<T> work, boolean ordered) {
        return vertx.executeBlocking(work, ordered).andThen(done -> Blocking.pause(500));
      }

      @Override
      public Future<Void> close() {
        return Future.succeededFuture();
      }
    };
  }
}
