package org.mesohub.ingest.buffer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.mesohub.api.ApiException;

class PutMemoryTest {
  private static final long LIMIT = 64 << 20;

  @Test
  void one_put_may_exceed_the_limit_and_another_is_rejected_until_it_has_ended() {
    var memory = new PutMemory(LIMIT);
    PutMemory.Reservation first = memory.reservation();
    PutMemory.Reservation second = memory.reservation();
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
}
