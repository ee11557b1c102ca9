package org.mesohub.input.ingest.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.format.KnownStations;

class StationDictionaryPoolTest {
  private final Vertx vertx = Vertx.vertx();
  private final StationDictionaryPool lent = new StationDictionaryPool(vertx);

  @AfterEach
  void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  @Test
  void a_put_gets_what_the_one_before_gave_back_and_nobody_else_has_it_meanwhile() {
    KnownStations first = lent.acquire("a");
    assertThat(lent.acquire("a")).isNotSameAs(first);
    lent.release(first);
    assertThat(lent.acquire("b")).isNotSameAs(first);
    assertThat(lent.acquire("a")).isSameAs(first);
    assertThat(lent.acquire("a")).isNotSameAs(first);
  }

  @Test
  void keeps_a_few_of_those_given_back_last() {
    List<KnownStations> taken = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      taken.add(lent.acquire("a"));
    }
    taken.forEach(lent::release);
    for (int i = 8; i >= 5; i--) {
      assertThat(lent.acquire("a")).isSameAs(taken.get(i));
    }
    assertThat(taken).doesNotContain(lent.acquire("a"));
  }
}
