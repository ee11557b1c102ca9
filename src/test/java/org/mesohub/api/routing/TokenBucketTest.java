package org.mesohub.api.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TokenBucketTest {
  private static final long SECOND = 1_000_000_000L;

  @Test
  void no_second_has_more_than_two_seconds_worth_and_nobody_waits_longer_than_told() {
    for (long seed = 0; seed < 100; seed++) {
      var random = new Random(seed);
      int perSecond = 1 + random.nextInt(50);
      var bucket = new TokenBucket(perSecond);
      long now = random.nextLong();
      List<Long> taken = new ArrayList<>();
      for (int i = 0; i < 2_000; i++) {
        now += random.nextInt((int) (2 * SECOND / perSecond));
        long wait = bucket.tryTake(now);
        if (wait > 0) {
          assertThat(wait).as("seed %d", seed).isLessThanOrEqualTo(SECOND / perSecond);
          assertThat(bucket.tryTake(now + wait - 1)).as("seed %d", seed).isPositive();
          now += wait;
          assertThat(bucket.tryTake(now)).as("seed %d", seed).isZero();
        }
        taken.add(now);
      }
      for (int from = 0; from < taken.size(); from++) {
        int to = from;
        while (to < taken.size() && taken.get(to) - taken.get(from) < SECOND) {
          to++;
        }
        assertThat(to - from).as("seed %d", seed).isLessThanOrEqualTo(2 * perSecond + 1);
      }
    }
  }

  @Test
  void after_a_pause_a_seconds_worth_passes_at_once() {
    var bucket = new TokenBucket(10);
    for (long now : new long[] {5, 5 + 10 * SECOND}) {
      for (int i = 0; i < 10; i++) {
        assertThat(bucket.tryTake(now)).isZero();
      }
      assertThat(bucket.tryTake(now)).isEqualTo(SECOND / 10);
    }
  }

  @Test
  void clusters_do_not_take_from_each_other_and_names_without_end_take_no_memory() {
    var limits = new CallerLimits(1);
    assertThat(limits.tryTake("a", 0)).isZero();
    assertThat(limits.tryTake("a", 0)).isPositive();
    assertThat(limits.tryTake("b", 0)).isZero();
    int passed = 0;
    for (int i = 0; i < 10 * CallerLimits.CALLERS_MAX; i++) {
      passed += limits.tryTake("forged" + i, 0) == 0 ? 1 : 0;
    }
    assertThat(passed).isEqualTo(CallerLimits.CALLERS_MAX - 1);
  }
}
