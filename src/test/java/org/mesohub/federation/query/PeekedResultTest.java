package org.mesohub.federation.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.mesohub.api.AnswerStream;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerSources;

class PeekedResultTest {
  /** Three batches of 1, 2 and 3 rows, each encoded ahead of the consumer when the test says so. */
  private static final class ReadingAhead implements AnswerStream {
    private Function<AnswerBatch, ?> encoder;
    private Object ahead;
    private int read;

    void readAhead() {
      if (ahead == null && read < 3) {
        var rows = new ObservationBatch(++read, List.of(), new int[0], new long[0], List.of());
        ahead = encoder.apply(new AnswerBatch(rows, null, List.of(), null));
      }
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T> Future<T> next(Function<AnswerBatch, T> encode) {
      encoder = encode;
      readAhead();
      T next = (T) ahead;
      ahead = null;
      return Future.succeededFuture(next);
    }

    @Override
    public AnswerHeader header() {
      return new AnswerHeader(1, List.of());
    }

    @Override
    public AnswerSources sources() {
      return new AnswerSources();
    }

    @Override
    public void close() {}
  }

  @Test
  void readAheadNeverOvertakesThePeekedBatch() {
    Vertx vertx = Vertx.vertx();
    try {
      WorkerExecutor worker = vertx.createSharedWorkerExecutor("encoder", 1);
      var stream = new ReadingAhead();
      PeekedResult peeked = PeekedResult.of(stream, worker).await();
      var encoded = new CopyOnWriteArrayList<Integer>();
      Function<AnswerBatch, Boolean> encode = batch -> encoded.add(batch.rows().rows());
      var busy = new CompletableFuture<Void>();
      worker.executeBlocking(busy::join, false);

      Future<Boolean> next = peeked.next(encode);
      stream.readAhead();
      busy.complete(null);
      while (next.await() != null) {
        next = peeked.next(encode);
      }

      assertThat(encoded).containsExactly(1, 2, 3);
    } finally {
      vertx.close().await();
    }
  }
}
