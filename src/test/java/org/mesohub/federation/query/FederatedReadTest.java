package org.mesohub.federation.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.PreparedRead;

class FederatedReadTest {
  private final AtomicInteger takenBack = new AtomicInteger();
  private final Promise<AnswerStream> answer = Promise.promise();
  private final FederatedRead read =
      new FederatedRead(
          PreparedRead.unnamed(() -> Future.failedFuture("not asked")),
          "",
          Long.MAX_VALUE,
          null,
          whenGone -> {
            whenGone.accept(takenBack::incrementAndGet);
            return answer.future();
          });

  @Test
  void closed_while_nobody_has_answered_it_takes_the_questions_back_once() {
    Future<AnswerStream> begun = read.begin();
    assertThat(takenBack).hasValue(0);
    read.close();
    read.close();
    assertThat(takenBack).hasValue(1);
    assertThat(begun.isComplete()).isFalse();
  }

  @Test
  void closing_runs_the_cancellation_of_every_sub_query() {
    var twice =
        new FederatedRead(
            PreparedRead.unnamed(() -> Future.failedFuture("not asked")),
            "",
            Long.MAX_VALUE,
            null,
            whenGone -> {
              whenGone.accept(takenBack::incrementAndGet);
              whenGone.accept(takenBack::incrementAndGet);
              return answer.future();
            });
    twice.begin();

    twice.close();

    assertThat(takenBack).hasValue(2);
  }

  @Test
  void an_answer_that_has_begun_goes_on() {
    Future<AnswerStream> begun = read.begin();
    answer.complete();
    assertThat(begun.succeeded()).isTrue();
    read.close();
    assertThat(takenBack).hasValue(0);
  }
}
