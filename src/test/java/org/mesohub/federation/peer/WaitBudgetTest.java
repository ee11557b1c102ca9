package org.mesohub.federation.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WaitBudgetTest {
  private static final long SECOND = 1_000_000_000L;

  private final Vertx vertx = Vertx.vertx();
  private final WaitBudget patience = new WaitBudget(vertx, Duration.ofSeconds(10), Long.MAX_VALUE);

  @AfterEach
  void close() throws Exception {
    vertx.close().await(60, TimeUnit.SECONDS);
  }

  @Test
  void a_long_answer_may_take_longer_than_the_patience() {
    for (int batch = 0; batch < 100; batch++) {
      assertThat(patience.spend(8 * SECOND)).isTrue();
      patience.creditRows(8_192);
    }
  }

  @Test
  void a_row_now_and_then_uses_it_up() {
    int seconds = 0;
    while (patience.spend(SECOND)) {
      patience.creditRows(1);
      seconds++;
    }
    assertThat(seconds).isEqualTo(10);
  }

  @Test
  void who_stops_after_many_rows_is_waited_for_no_longer_than_who_never_began() {
    patience.creditRows(1_000_000);
    assertThat(patience.spend(10 * SECOND)).isFalse();
  }
}
