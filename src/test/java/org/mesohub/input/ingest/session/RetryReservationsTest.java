package org.mesohub.input.ingest.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.api.PutOptions.Token;

class RetryReservationsTest {
  private static final Token FIRST = new Token("a", 1);
  private static final Token SECOND = new Token("b", 1);

  private long now;
  private final RetryReservations line = new RetryReservations(() -> now);

  @Test
  void a_place_is_kept_for_who_keeps_asking_and_no_more_than_one() {
    refuseTwice(FIRST);
    assertThat(admits(SECOND, 1)).isFalse();
    assertThat(admits(new Token("c", 1), 2)).isTrue();
    assertThat(admits(FIRST, 1)).isTrue();
    assertThat(admits(SECOND, 1)).isTrue();
  }

  @Test
  void no_place_is_kept_for_clients_that_do_not_repeat_and_they_do_not_fill_the_line() {
    for (int put = 0; put < 2 * RetryReservations.LENGTH_MAX; put++) {
      assertThat(admits(new Token("once", put), 0)).isFalse();
    }
    assertThat(admits(SECOND, 1)).isTrue();
    refuseTwice(FIRST);
    assertThat(admits(SECOND, 1)).isFalse();
  }

  @Test
  void who_stays_away_has_no_place_kept_but_its_position_for_a_while() {
    refuseTwice(FIRST);
    now += RetryReservations.RESERVATION_NANOS + 1;
    assertThat(admits(SECOND, 1)).isTrue();
    refuseTwice(SECOND);
    assertThat(admits(FIRST, 1)).isTrue();

    now += RetryReservations.POSITION_TTL_NANOS + 1;
    refuseTwice(SECOND);
    assertThat(admits(FIRST, 1)).isFalse();
  }

  @Test
  void of_clients_that_ask_in_random_order_none_waits_for_more_than_a_turn_of_each_other() {
    int clients = 20;
    var random = new Random(1);
    var sequence = new long[clients];
    var servedAt = new int[clients];
    for (int served = 1; served <= 2_000; served++) {
      for (int client = 0; client < clients; client++) {
        refuseTwice(new Token("c" + client, sequence[client]));
      }
      int client;
      do {
        client = random.nextInt(clients);
      } while (!admits(new Token("c" + client, sequence[client]), 1));
      assertThat(served - servedAt[client]).isLessThanOrEqualTo(clients);
      servedAt[client] = served;
      sequence[client]++;
      now += RetryReservations.RESERVATION_NANOS / 2;
    }
  }

  private boolean admits(Token token, int free) {
    return line.admits(token, "feed", free, other -> true);
  }

  private void refuseTwice(Token token) {
    assertThat(admits(token, 0)).isFalse();
    assertThat(admits(token, 0)).isFalse();
  }
}
