package org.mesohub.query.cache;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.PreparedRead;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerSources;

/** A question whose answer is the numbers from 0 on, and what became of it. */
final class NumberedRead {
  /** Lengths of batches, which do not fit to the lengths of parts. */
  private static final int BATCH_ROWS = 7;

  /** How often it was answered. */
  final AtomicInteger begun = new AtomicInteger();

  /** Answers that were let go of. */
  final AtomicInteger closed = new AtomicInteger();

  /** Reads that were let go of. */
  final AtomicInteger released = new AtomicInteger();

  /** What every batch waits for. */
  volatile Future<Void> gate = Future.succeededFuture();

  /** Row at which answers fail. */
  volatile int failAt = Integer.MAX_VALUE;

  private final int rows;
  private final int rowBytes;

  /**
   * @param rowBytes length of a row's message
   */
  NumberedRead(int rows, int rowBytes) {
    this.rows = rows;
    this.rowBytes = rowBytes;
  }

  /** Messages of a number, its digits first. */
  Form.Kind form() {
    return new Form.Kind("numbers", Numbers::new);
  }

  /** What a client is to get. */
  List<String> expected() {
    List<String> all = new ArrayList<>();
    all.add("head");
    for (int i = 0; i < rows; i++) {
      all.add(Integer.toString(i));
    }
    all.add("end");
    return all;
  }

  PreparedRead read(PreparedRead.@Nullable AnswerName name) {
    return new PreparedRead() {
      @Override
      public long commit() {
        return 1;
      }

      @Override
      public @Nullable AnswerName name() {
        return name;
      }

      @Override
      public Future<AnswerStream> begin() {
        begun.incrementAndGet();
        return gate.map(open -> new Answer());
      }

      @Override
      public void close() {
        released.incrementAndGet();
      }
    };
  }

  private final class Answer implements AnswerStream {
    private int next;

    @Override
    public AnswerHeader header() {
      return new AnswerHeader(1, List.of());
    }

    @Override
    public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
      return gate.compose(open -> {
        if (next >= failAt) {
          return Future.failedFuture(new IllegalStateException("failed at " + failAt));
        }
        if (next >= rows) {
          return Future.succeededFuture(null);
        }
        int count = Math.min(BATCH_ROWS, rows - next);
        var times = new long[count];
        for (int i = 0; i < count; i++) {
          times[i] = next++;
        }
        var batch =
            new ObservationBatch(
                count, List.of(new StationKey("1", "A")), new int[count], times, List.of());
        return Future.succeededFuture(encode.apply(new AnswerBatch(batch, null, List.of(), null)));
      });
    }

    @Override
    public AnswerSources sources() {
      return new AnswerSources();
    }

    @Override
    public void close() {
      closed.incrementAndGet();
    }
  }

  /** Rows without a head before them, taken or not, are wrong. */
  private final class Numbers implements Form {
    private boolean headed;

    @Override
    public Future<List<Buffer>> head(AnswerStream answer) {
      headed = true;
      return Future.succeededFuture(List.of(Buffer.buffer("head")));
    }

    @Override
    public List<Buffer> rows(AnswerBatch batch) {
      List<Buffer> messages = new ArrayList<>();
      for (long time : batch.rows().timeMicros()) {
        String number = headed ? Long.toString(time) : "-";
        messages.add(Buffer.buffer((number + " ".repeat(rowBytes)).substring(0, rowBytes)));
      }
      return messages;
    }

    @Override
    public int step() {
      return 1;
    }

    @Override
    public Buffer end(AnswerStream answer) {
      return Buffer.buffer("end");
    }
  }
}
