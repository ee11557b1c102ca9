package org.mesohub.input.ingest.buffer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.mesohub.api.ApiException;

class PutMemoryTest {
  private static final long LIMIT = 64 << 20;

  @Test
  void one_put_may_exceed_the_limit_and_another_is_rejected_until_it_has_ended() {
    var memory = new PutMemory(LIMIT);
    PutMemory.Reservation first = memory.reservation("feed");
    PutMemory.Reservation second = memory.reservation("feed");
    first.growTo(2 * LIMIT);
    second.growTo(1 << 20);

    assertThatThrownBy(() -> second.growTo(LIMIT / 2))
        .isInstanceOfSatisfying(
            ApiException.class,
            e -> assertThat(e.reason()).isEqualTo(ApiException.Reason.OVERLOADED));
    first.release();
    second.growTo(LIMIT / 2);
    first.growTo(LIMIT / 2);
    assertThatThrownBy(() -> first.growTo(LIMIT)).isInstanceOf(ApiException.class);
  }

  @Test
  void other_callers_share_a_quarter_of_the_limit_however_much_one_holds() {
    var memory = new PutMemory(LIMIT);
    memory.reservation("greedy").growTo(2 * LIMIT);
    assertThatThrownBy(() -> memory.reservation("greedy").growTo(LIMIT / 8))
        .isInstanceOf(ApiException.class);

    PutMemory.Reservation first = memory.reservation("first");
    first.growTo(LIMIT / 8);
    memory.reservation("second").growTo(LIMIT / 8);
    assertThatThrownBy(() -> memory.reservation("third").growTo(LIMIT / 8))
        .isInstanceOf(ApiException.class);
    first.release();
    memory.reservation("third").growTo(LIMIT / 8);
  }
}
