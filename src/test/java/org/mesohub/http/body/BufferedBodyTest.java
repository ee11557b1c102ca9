package org.mesohub.http.body;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayInputStream;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerSources;

/** What becomes of bodies that lack something, that nobody waits for, and that are packed late. */
class BufferedBodyTest {
  private final Vertx vertx = Vertx.vertx();
  private final RowMemory.Share memory = new RowMemory(1 << 20).share("");
  private final Promise<Void> rows = Promise.promise();
  private final AtomicInteger closed = new AtomicInteger();

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  private static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(30, TimeUnit.SECONDS);
  }

  /** An answer without rows, whose end waits. */
  private final class Empty implements AnswerStream {
    @Override
    public AnswerHeader header() {
      return new AnswerHeader(1, List.of());
    }

    @Override
    public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
      return rows.future().map(end -> null);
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

  @Test
  void aBodyThatLacksSomethingIsSentAndThenTold() throws Exception {
    var pieces =
        new BufferedBody(
            memory,
            whole -> {
              whole.truncate(new IllegalStateException("no versions"));
              return Future.succeededFuture(Buffer.buffer("{}"));
            });
    assertThat(await(pieces.next())).hasToString("{}");
    Future<@Nullable Buffer> end = pieces.next();
    assertThat(end.cause()).isInstanceOf(BodySource.Truncated.class).hasMessage("no versions");
  }

  @Test
  void whatNobodyWaitsForIsReadNoFurther() {
    PreparedRead read = PreparedRead.unnamed(() -> Future.succeededFuture(new Empty()));
    var pieces =
        new BufferedBody(
            memory,
            whole -> whole.read(read, columns -> {}, batch -> {}).map(end -> Buffer.buffer("{}")));
    Future<@Nullable Buffer> body = pieces.next();
    pieces.close();
    assertThat(closed).hasPositiveValue();
    rows.complete();
    assertThatThrownBy(() -> await(body)).hasMessageContaining("the request was cancelled");
  }

  @Test
  void aBodyPackedForOneClientIsWholeWhateverComesAfterIt() throws Exception {
    Queue<Buffer> left = new ArrayDeque<>(List.of(Buffer.buffer("half "), Buffer.buffer("told")));
    var told = new BodySource.Truncated(new IllegalStateException("no more"));
    BodySource plain =
        new BodySource() {
          @Override
          public Future<@Nullable Buffer> next() {
            Buffer next = left.poll();
            return next == null ? Future.failedFuture(told) : Future.succeededFuture(next);
          }

          @Override
          public void close() {}
        };
    var packed = new CompressedBody(vertx, plain);
    Buffer all = Buffer.buffer();
    for (int i = 0; i < 3; i++) {
      all.appendBuffer(await(packed.next()));
    }
    assertThat(packed.next().cause()).isSameAs(told);
    try (var text = new GZIPInputStream(new ByteArrayInputStream(all.getBytes()))) {
      assertThat(text.readAllBytes()).asString().isEqualTo("half told");
    }
  }

  @Test
  void whoIsBegunAgainAsksOtherClustersAnew() throws Exception {
    var prepared = new AtomicInteger();
    var begun = new AtomicInteger();
    PreparedRead read =
        await(
            RestartableRead.of(() -> {
              prepared.incrementAndGet();
              return Future.succeededFuture(new Once(begun));
            }));
    read.begin();
    assertThat(prepared).hasValue(1);
    read.begin();
    assertThat(prepared).hasValue(2);
    assertThat(begun).hasValue(2);
  }

  /** What other clusters answer once. */
  private final class Once implements PreparedRead {
    private final AtomicInteger all;
    private boolean begun;

    Once(AtomicInteger all) {
      this.all = all;
    }

    @Override
    public long commit() {
      return 1;
    }

    @Override
    public AnswerName name() {
      return new AnswerName("rows of others", false, Long.MAX_VALUE);
    }

    @Override
    public Future<AnswerStream> begin() {
      assertThat(begun).isFalse();
      begun = true;
      all.incrementAndGet();
      return Future.succeededFuture(new Empty());
    }

    @Override
    public void close() {}
  }
}
