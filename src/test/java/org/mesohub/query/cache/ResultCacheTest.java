package org.mesohub.query.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.api.ApiException;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.api.Validator;

@Tag("long")
class ResultCacheTest {
  private static final AnswerName NAME = AnswerName.lasting("all numbers");
  private static final AnswerName MOMENT =
      new AnswerName("all numbers, others asked", false, Long.MAX_VALUE);
  private static final long ANSWER_MAX = 64 << 20;

  private final Vertx vertx = Vertx.vertx();
  private final HeapParts parts = new HeapParts(ANSWER_MAX);
  private final AtomicLong clock = new AtomicLong();
  private final ResultCache cache = cache(parts, 1 << 20);

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  private ResultCache cache(@Nullable PartStore store, long sharedBytesMax) {
    return new ResultCache(
        vertx,
        new ResultCache.Settings("1", ANSWER_MAX, sharedBytesMax, ANSWER_MAX),
        store,
        clock::get);
  }

  @Test
  void makesAnAnswerOnceForAThousandWhoAskAtOnce() throws Exception {
    for (AnswerName name : List.of(NAME, MOMENT)) {
      var question = new NumberedRead(300, 100);
      Promise<Void> gate = Promise.promise();
      question.gate = gate.future();
      List<Future<List<String>>> all = new ArrayList<>();
      for (int i = 0; i < 1_000; i++) {
        all.add(drain(cache.open(question.read(name), question.form())));
      }
      gate.complete();
      for (Future<List<String>> one : all) {
        assertThat(await(one)).isEqualTo(question.expected());
      }
      assertThat(question.begun).hasValue(1);
      assertThat(question.released).hasValue(1_000);
    }
    assertThat(cache.counts().shared()).isEqualTo(2 * 999);
  }

  private record Tags(String known, String current, boolean isStorable) implements Validator {
    @Override
    public Future<String> tag(boolean confirm) {
      return Future.succeededFuture(confirm ? current : known);
    }

    @Override
    public void discard() {
      throw new AssertionError("only a read discards its result");
    }
  }

  private boolean isHit(ResultCache in, NumberedRead question, Tags tags) throws Exception {
    int begun = question.begun.get();
    var name = new AnswerName("numbers of a peer", false, Long.MAX_VALUE, tags);
    assertThat(await(drain(in.open(question.read(name), question.form()))))
        .isEqualTo(question.expected());
    return question.begun.get() == begun;
  }

  @Test
  void servesAResultOfPeersOnlyUnderAConfirmedTag() throws Exception {
    var question = new NumberedRead(50, 100);
    assertThat(isHit(cache, question, new Tags("a", "a", false))).isFalse();
    assertThat(isHit(cache, question, new Tags("a", "a", true))).isFalse();
    assertThat(isHit(cache, question, new Tags("a", "a", true))).isTrue();
    assertThat(isHit(cache, question, new Tags("a", "", true))).isFalse();
    assertThat(isHit(cache, question, new Tags("", "", true))).isFalse();
    assertThat(isHit(cache, question, new Tags("a", "b", true))).isFalse();
    assertThat(isHit(cache(parts, 1 << 20), question, new Tags("a", "b", true))).isTrue();
  }

  @Test
  void aResultOfPeersWithALostPartIsAMiss() throws Exception {
    var question = new NumberedRead(3_000, 1_000);
    boolean[] lose = new boolean[1];
    ResultCache forgetful =
        cache(
            new HeapParts(ANSWER_MAX) {
              @Override
              public Future<byte @Nullable []> get(String key) {
                return lose[0] && key.endsWith(".2")
                    ? Future.succeededFuture(null)
                    : super.get(key);
              }
            },
            1 << 20);
    for (int time = 1; time <= 5; time++) {
      lose[0] = time == 4;
      assertThat(isHit(forgetful, question, new Tags("a", "a", true)))
          .isEqualTo(time == 3 || time == 5);
    }
    assertThat(forgetful.counts().hits()).isEqualTo(2);
  }

  @Test
  void keepsWhatWasMade() throws Exception {
    var question = new NumberedRead(50, 100);
    for (int i = 0; i < 3; i++) {
      assertThat(await(drain(cache.open(question.read(NAME), question.form()))))
          .isEqualTo(question.expected());
    }
    assertThat(question.begun).hasValue(1);
    assertThat(question.released).hasValue(3);
    assertThat(cache.counts().hits()).isEqualTo(2);
  }

  @Test
  void keepsLongAnswersFromTheSecondTimeOn() throws Exception {
    var question = new NumberedRead(3_000, 1_000);
    for (int i = 0; i < 4; i++) {
      assertThat(await(drain(cache.open(question.read(NAME), question.form()))))
          .isEqualTo(question.expected());
    }
    assertThat(question.begun).hasValue(2);
  }

  @Test
  void cutsBatchesThatAreLongerThanAPart() throws Exception {
    var question = new NumberedRead(10, 200_000);
    for (int i = 0; i < 4; i++) {
      assertThat(await(drain(cache.open(question.read(NAME), question.form()))))
          .isEqualTo(question.expected());
    }
    assertThat(question.begun).hasValue(2);
  }

  @Test
  void keepsNoAnswerThatIsTooLong() throws Exception {
    var narrow =
        new ResultCache(vertx, new ResultCache.Settings("1", 10_000, 1 << 20, ANSWER_MAX), parts);
    var fits = new NumberedRead(50, 100);
    var tooLong = new NumberedRead(200, 100);
    for (int i = 0; i < 4; i++) {
      assertThat(await(drain(narrow.open(fits.read(NAME), fits.form()))))
          .isEqualTo(fits.expected());
      AnswerName other = AnswerName.lasting("more numbers");
      assertThat(await(drain(narrow.open(tooLong.read(other), tooLong.form()))))
          .isEqualTo(tooLong.expected());
    }
    assertThat(fits.begun).hasValue(1);
    assertThat(tooLong.begun).hasValue(4);
  }

  @Test
  void makesTheRestAnewWhenAPartIsGone() throws Exception {
    var question = new NumberedRead(3_000, 1_000);
    for (int lost = 1; lost <= 3; lost++) {
      String suffix = "." + lost;
      ResultCache forgetful =
          cache(
              new HeapParts(ANSWER_MAX) {
                @Override
                public Future<byte @Nullable []> get(String key) {
                  return key.endsWith(suffix) ? Future.succeededFuture(null) : super.get(key);
                }
              },
              1 << 20);
      for (int i = 0; i < 3; i++) {
        assertThat(await(drain(forgetful.open(question.read(NAME), question.form()))))
            .as("part %d is lost, time %d", lost, i)
            .isEqualTo(question.expected());
      }
      assertThat(forgetful.counts().hits()).as("part %d is lost", lost).isEqualTo(1);
    }
  }

  @Test
  void keepsAnAnswerAnewOfWhichAPartWasGone() throws Exception {
    var question = new NumberedRead(3_000, 1_000);
    boolean[] lose = new boolean[1];
    ResultCache forgetful =
        cache(
            new HeapParts(ANSWER_MAX) {
              @Override
              public Future<byte @Nullable []> get(String key) {
                boolean lost = lose[0] && key.endsWith(".2");
                lose[0] &= !lost;
                return lost ? Future.succeededFuture(null) : super.get(key);
              }
            },
            1 << 20);
    for (int time = 1; time <= 6; time++) {
      lose[0] = time == 3;
      assertThat(await(drain(forgetful.open(question.read(NAME), question.form()))))
          .isEqualTo(question.expected());
    }
    // Twice until it is frequent, the rest of the third, and the fourth to keep it anew.
    assertThat(question.begun).hasValue(4);
  }

  @Test
  void whoLeavesWhileItsAnswerIsLookedUpTakesNoRoom() throws Exception {
    var question = new NumberedRead(50, 100);
    List<Promise<Void>> gates = new ArrayList<>();
    boolean[] slow = new boolean[1];
    var kept =
        new HeapParts(ANSWER_MAX) {
          @Override
          public Future<byte @Nullable []> get(String key) {
            if (!slow[0]) {
              return super.get(key);
            }
            Promise<Void> gate = Promise.promise();
            gates.add(gate);
            return gate.future().compose(opened -> super.get(key));
          }
        };
    var narrow = new ResultCache(vertx, new ResultCache.Settings("1", 1 << 20, 0, 20_000), kept);
    assertThat(await(drain(narrow.open(question.read(NAME), question.form())))).isNotEmpty();

    slow[0] = true;
    for (int i = 0; i < 20; i++) {
      Pages left = narrow.open(question.read(NAME), question.form());
      onContext(left::next);
      onContext(left::close);
      gates.forEach(Promise::tryComplete);
      onContext(() -> {});
    }
    slow[0] = false;
    long hits = narrow.counts().hits();
    assertThat(await(drain(narrow.open(question.read(NAME), question.form())))).isNotEmpty();
    assertThat(narrow.counts().hits()).isEqualTo(hits + 1);
  }

  private void onContext(Runnable work) throws Exception {
    Promise<Void> done = Promise.promise();
    vertx
        .getOrCreateContext()
        .runOnContext(turn -> {
          work.run();
          done.complete();
        });
    await(done.future());
  }

  @Test
  void doesNotWaitForThoseWhoDoNotRead() throws Exception {
    var question = new NumberedRead(3_000, 1_000);
    ResultCache narrow = cache(null, 100_000);
    Pages slow = narrow.open(question.read(NAME), question.form());
    Pages moment = narrow.open(question.read(MOMENT), question.form());
    Future<List<String>> fast = drain(narrow.open(question.read(NAME), question.form()));
    Future<List<String>> fastOfMoment = drain(narrow.open(question.read(MOMENT), question.form()));
    assertThat(await(fast)).isEqualTo(question.expected());
    assertThat(await(fastOfMoment)).isEqualTo(question.expected());
    assertThat(question.begun).hasValue(2);

    assertThat(await(drain(slow))).isEqualTo(question.expected());
    assertThat(question.begun).hasValue(3);
    assertThatThrownBy(() -> await(drain(moment)))
        .hasMessageContaining(
            "this client read too slowly and fell behind a response shared with identical"
                + " requests; try again");
  }

  @Test
  void retainsOnlySoManyEndedResultsForThoseWhoDoNotRead() throws Exception {
    var small = new ResultCache(vertx, new ResultCache.Settings("1", 0, 100_000, 0), null);
    for (int round = 0; round < 2; round++) {
      var questions = new ArrayList<NumberedRead>();
      var slow = new ArrayList<Pages>();
      for (int i = 0; i < 3; i++) {
        var question = new NumberedRead(80, 1_000);
        questions.add(question);
        slow.add(small.open(question.read(NAME), question.form()));
        assertThat(await(drain(small.open(question.read(NAME), question.form()))))
            .isEqualTo(question.expected());
      }
      for (int i = 0; i < 3; i++) {
        assertThat(await(drain(slow.get(i)))).isEqualTo(questions.get(i).expected());
        assertThat(questions.get(i).begun).as("result %d", i).hasValue(i < 2 ? 1 : 2);
      }
      onContext(() -> slow.forEach(Pages::close));
    }
  }

  @Test
  void goesOnWhileAnybodyReadsAndStopsWhenNobodyDoes() throws Exception {
    var question = new NumberedRead(100, 100);
    Promise<Void> gate = Promise.promise();
    question.gate = gate.future();
    Pages first = cache.open(question.read(NAME), question.form());
    Future<List<String>> left = drain(first);
    Future<List<String>> stays = drain(cache.open(question.read(NAME), question.form()));
    first.close();
    gate.complete();
    assertThat(await(stays)).isEqualTo(question.expected());
    assertThat(await(left)).isEmpty();

    var other = new NumberedRead(100, 100);
    other.gate = Promise.<Void>promise().future();
    Pages alone = cache.open(other.read(AnswerName.lasting("other")), other.form());
    alone.next();
    alone.close();
    assertThat(other.released).hasValue(1);
  }

  @Test
  void keepsNoAnswerThatFailed() throws Exception {
    var question = new NumberedRead(100, 100);
    question.failAt = 70;
    assertThatThrownBy(() -> await(drain(cache.open(question.read(NAME), question.form()))))
        .hasMessageContaining("failed at 70");
    question.failAt = Integer.MAX_VALUE;
    assertThat(await(drain(cache.open(question.read(NAME), question.form()))))
        .isEqualTo(question.expected());
    assertThat(question.begun).hasValue(2);
  }

  @Test
  void whoAskedLaterHasATurnOfItsOwnWhenTheFirstIsTurnedAway() throws Exception {
    var question = new NumberedRead(50, 100);
    Promise<Void> turn = Promise.promise();
    question.gate = turn.future();
    Future<List<String>> first = drain(cache.open(question.read(NAME), question.form()));
    Future<List<String>> second = drain(cache.open(question.read(NAME), question.form()));
    while (question.begun.get() == 0) {
      Thread.sleep(5);
    }
    question.gate = Future.succeededFuture();
    turn.fail(new ApiException(ApiException.Reason.OVERLOADED, "all places are taken"));
    assertThatThrownBy(() -> await(first)).hasMessageContaining("all places are taken");
    assertThat(await(second)).isEqualTo(question.expected());
  }

  @Test
  void thoseWhoWaitEquallyLongForOthersShareAnAnswer() throws Exception {
    var question = new NumberedRead(50, 100);
    Promise<Void> gate = Promise.promise();
    question.gate = gate.future();
    List<Future<List<String>>> answers = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      long deadline = clock.get() + (i % 2 == 0 ? 10_200_000_000L : 30_200_000_000L);
      var name = new AnswerName("of others, too", false, deadline);
      answers.add(drain(cache.open(question.read(name), question.form())));
    }
    gate.complete();
    for (Future<List<String>> answer : answers) {
      assertThat(await(answer)).isEqualTo(question.expected());
    }
    assertThat(question.begun).hasValue(2);
  }

  @Test
  void thoseWithoutADeadlineShareAnAnswerForASecondWheneverItBegins() throws Exception {
    for (int round = 0; round < 10; round++) {
      var question = new NumberedRead(50, 100);
      Promise<Void> gate = Promise.promise();
      question.gate = gate.future();
      List<Future<List<String>>> answers = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        answers.add(drain(cache.open(question.read(MOMENT), question.form())));
        clock.addAndGet(700_000_000L);
      }
      gate.complete();
      await(Future.all(answers));
      assertThat(question.begun).hasValue(2);
      clock.addAndGet(1_000_000_000L);
    }
    assertThat(cache.counts().shared()).isEqualTo(10);
  }

  @Test
  void makesAnAnswerOfAMomentAnewForTheNext() throws Exception {
    var question = new NumberedRead(100, 100);
    for (int i = 1; i <= 3; i++) {
      assertThat(await(drain(cache.open(question.read(MOMENT), question.form()))))
          .isEqualTo(question.expected());
      assertThat(question.begun).hasValue(i);
    }
  }

  /** Reads to the end on a context of its own; gives the first word of each message. */
  private Future<List<String>> drain(Pages pages) {
    Promise<List<String>> done = Promise.promise();
    vertx.getOrCreateContext().runOnContext(turn -> drain(pages, new ArrayList<>(), done));
    return done.future().andThen(read -> pages.close());
  }

  private static void drain(Pages pages, List<String> got, Promise<List<String>> done) {
    pages
        .next()
        .onComplete(
            page -> {
              if (page == null) {
                done.complete(got);
              } else {
                page.messages().forEach(message -> got.add(message.toString().strip()));
                drain(pages, got, done);
              }
            },
            done::fail);
  }

  private static <T> T await(Future<T> future) throws Exception {
    try {
      return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }
}
