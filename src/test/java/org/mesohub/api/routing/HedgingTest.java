package org.mesohub.api.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HedgingTest {
  @Test
  void the_delay_is_longer_than_95_of_100_of_the_last_calls_took() {
    for (long seed = 0; seed < 50; seed++) {
      var random = new Random(seed);
      var hedging = new Hedging();
      var last = new ArrayDeque<Long>();
      for (int i = 0; i < 400; i++) {
        if (last.size() < Hedging.CALLS_MIN) {
          assertThat(hedging.delayNanos()).isEqualTo(Long.MAX_VALUE);
        } else {
          long delay = hedging.delayNanos();
          long within = last.stream().filter(took -> took <= delay).count();
          long below = last.stream().filter(took -> took < delay).count();
          assertThat(within * 100).as("seed %d", seed).isGreaterThanOrEqualTo(95L * last.size());
          assertThat(below * 100).as("seed %d", seed).isLessThan(95L * last.size());
        }
        long took = random.nextInt(1_000);
        hedging.answered(took);
        last.add(took);
        if (last.size() > Hedging.CALLS) {
          last.remove();
        }
      }
    }
  }

  @Test
  void one_call_in_twenty_at_most_is_doubled() {
    var hedging = new Hedging();
    var random = new Random(7);
    int doubled = 0;
    for (int calls = 1; calls <= 10_000; calls++) {
      hedging.answered(1);
      for (int i = random.nextInt(3); i > 0; i--) {
        doubled += hedging.tryHedge() ? 1 : 0;
      }
      assertThat(doubled * Hedging.CALLS_PER_HEDGE).isLessThanOrEqualTo(calls);
    }
    assertThat(doubled).isGreaterThan(400);
  }
}
