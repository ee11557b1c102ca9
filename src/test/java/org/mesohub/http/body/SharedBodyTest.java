package org.mesohub.http.body;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.query.cache.HeapParts;
import org.mesohub.query.cache.ResultCache;

/** Bodies that are shared and kept, cut differently every time that they are made. */
@Tag("long")
class SharedBodyTest {
  private static final long KEPT_MAX = 64 << 20;
  private static final AnswerName NAME = AnswerName.lasting("a body");
  private static final AnswerName MOMENT =
      new AnswerName("a body with rows of others", false, Long.MAX_VALUE);

  private final Vertx vertx = Vertx.vertx();
  private final AtomicInteger made = new AtomicInteger();
  private final AtomicInteger closed = new AtomicInteger();
  private byte[] body = new byte[3_000_000];

  SharedBodyTest() {
    new Random(5).nextBytes(body);
  }

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  private static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(30, TimeUnit.SECONDS);
  }

  private ResultCache cache(HeapParts parts, long sharedBytesMax) {
    return new ResultCache(
        vertx, new ResultCache.Settings("1", KEPT_MAX, sharedBytesMax, KEPT_MAX), parts);
  }

  /** Whose parts but the first are gone when they are looked for. */
  private static HeapParts forgetful() {
    return new HeapParts(KEPT_MAX) {
      @Override
      public Future<byte @Nullable []> get(String key) {
        return key.endsWith(".0") ? super.get(key) : Future.succeededFuture(null);
      }
    };
  }

  private BodySource open(ResultCache cache) {
    return open(cache, NAME);
  }

  private BodySource open(ResultCache cache, AnswerName name) {
    return new SharedBody(
        cache.open(name, "test", () -> new BodyPages(pieces()), closed::incrementAndGet));
  }

  private BodySource pieces() {
    var random = new Random(made.incrementAndGet());
    return new BodySource() {
      private int at;

      @Override
      public Future<@Nullable Buffer> next() {
        if (at == body.length) {
          return Future.succeededFuture(null);
        }
        int length = Math.min(body.length - at, random.nextInt(400_000));
        at += length;
        return Future.succeededFuture(Buffer.buffer(length).appendBytes(body, at - length, length));
      }

      @Override
      public Map<String, String> trailers() {
        return Map.of("mesohub-sources", "a, \"b\"");
      }

      @Override
      public void close() {}
    };
  }

  private static Future<byte[]> drain(BodySource pieces, Buffer had) {
    return pieces
        .next()
        .compose(piece -> {
          if (piece == null) {
            assertThat(pieces.trailers()).isEqualTo(Map.of("mesohub-sources", "a, \"b\""));
            pieces.close();
            return Future.succeededFuture(had.getBytes());
          }
          return drain(pieces, had.appendBuffer(piece));
        });
  }

  @Test
  void keepsABodyWithItsTrailers() throws Exception {
    ResultCache cache = cache(new HeapParts(KEPT_MAX), 1 << 20);
    for (int i = 0; i < 4; i++) {
      assertThat(await(drain(open(cache), Buffer.buffer()))).isEqualTo(body);
    }
    assertThat(made).hasValue(2); // long ones are kept from the second time on
    assertThat(closed).hasValue(4);
  }

  @Test
  void goesOnWithABodyThatIsMadeAgain() throws Exception {
    ResultCache cache = cache(forgetful(), 1 << 20);
    for (int i = 0; i < 4; i++) {
      assertThat(await(drain(open(cache), Buffer.buffer()))).as("time %d", i).isEqualTo(body);
    }
    assertThat(cache.counts().hits()).as("the last time it is kept anew").isEqualTo(1);
    assertThat(made).hasValue(4);
  }

  @Test
  void doesNotGoOnWithAnotherBody() throws Exception {
    ResultCache cache = cache(forgetful(), 1 << 20);
    await(drain(open(cache), Buffer.buffer()));
    await(drain(open(cache), Buffer.buffer()));
    body[17]++;
    assertThatThrownBy(() -> await(drain(open(cache), Buffer.buffer())))
        .hasMessageContaining("differs from the part already sent");
  }

  @Test
  void doesNotEndWhereABodyThatIsMadeAgainIsShorter() throws Exception {
    ResultCache cache = cache(forgetful(), 1 << 20);
    await(drain(open(cache), Buffer.buffer()));
    await(drain(open(cache), Buffer.buffer()));
    body = Arrays.copyOf(body, 1_000);
    assertThatThrownBy(() -> await(drain(open(cache), Buffer.buffer())))
        .hasMessageContaining("differs from the part already sent");
  }

  @Test
  void doesNotMixPartsOfBodiesThatWereCutDifferently() throws Exception {
    boolean[] full = new boolean[1];
    var parts =
        new HeapParts(KEPT_MAX) {
          @Override
          public Future<byte @Nullable []> get(String key) {
            return full[0] && key.endsWith(".0") ? Future.succeededFuture(null) : super.get(key);
          }

          @Override
          public Future<Void> put(String key, byte[] part) {
            return full[0] && key.endsWith(".2") ? Future.succeededFuture() : super.put(key, part);
          }
        };
    ResultCache cache = cache(parts, 1 << 20);
    for (int time = 1; time <= 4; time++) {
      full[0] = time == 3; // the first part has gone, and one of the new ones finds no room
      assertThat(await(drain(open(cache), Buffer.buffer()))).as("time %d", time).isEqualTo(body);
    }
    assertThat(cache.counts().hits()).isEqualTo(1);
  }

  @Test
  void aClientThatReadsSlowlyGetsTheSame() throws Exception {
    ResultCache cache = cache(new HeapParts(0), 100_000);
    for (AnswerName name : List.of(NAME, MOMENT)) {
      BodySource slow = open(cache, name);
      Buffer had = Buffer.buffer();
      while (had.length() == 0) {
        had.appendBuffer(await(slow.next()));
      }
      assertThat(await(drain(open(cache, name), Buffer.buffer()))).isEqualTo(body);
      assertThat(await(drain(slow, had))).isEqualTo(body);
    }
  }
}
