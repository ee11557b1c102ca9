package org.mesohub.storage.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ThrottleTest {
  @Test
  void bytes_take_their_share_of_a_second() {
    assertThat(Throttle.nanos(5_000_000, 10_000_000)).isEqualTo(500_000_000);
    assertThat(Throttle.nanos(0, 1)).isZero();
    // Terabytes do not overflow.
    assertThat(Throttle.nanos(1L << 42, 1L << 32)).isEqualTo(1_024_000_000_000L);
    assertThatThrownBy(() -> new Throttle(0, () -> 0, nanos -> {}))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void work_counts_towards_its_share_and_pauses_are_not_saved_up() {
    var now = new AtomicLong();
    List<Long> waits = new ArrayList<>();
    var throttle =
        new Throttle(
            1_000_000_000,
            now::get,
            nanos -> {
              waits.add(nanos);
              now.addAndGet(nanos);
            });

    for (long worked : new long[] {30, 100, 5_000, 0}) {
      now.addAndGet(worked);
      throttle.done(100);
    }

    assertThat(waits).containsExactly(70L, 100L);
  }
}
