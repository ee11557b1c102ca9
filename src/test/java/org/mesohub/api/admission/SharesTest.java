package org.mesohub.api.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SharesTest {
  private static long takeAll(Shares shares, String caller) {
    long got = 0;
    while (shares.tryTake(caller, 1)) {
      got++;
    }
    return got;
  }

  @Test
  void who_is_alone_gets_most_and_who_comes_next_still_finds_some() {
    var shares = new Shares(900);
    assertThat(takeAll(shares, "first")).isEqualTo(720);
    assertThat(takeAll(shares, "second")).isEqualTo(144);
    assertThat(takeAll(shares, "third")).isPositive();
    assertThat(shares.tryTake("first", 1)).isFalse();
  }

  /** Whoever holds too much gets no more until others have theirs. */
  @Test
  void shares_become_equal_as_they_are_given_back_and_taken_again() {
    var shares = new Shares(900);
    Map<String, Long> held = new HashMap<>();
    var random = new Random(1);
    for (int step = 0; step < 100_000; step++) {
      String caller = random.nextInt(10) < 9 ? "greedy" : "modest";
      if (random.nextInt(3) > 0) {
        if (shares.tryTake(caller, 1)) {
          held.merge(caller, 1L, Long::sum);
        }
      } else if (held.getOrDefault(caller, 0L) > 0) {
        shares.give(caller, 1);
        held.merge(caller, -1L, Long::sum);
      }
      assertThat(shares.taken())
          .isEqualTo(held.values().stream().mapToLong(Long::longValue).sum())
          .isLessThanOrEqualTo(900);
    }
    assertThat(held.get("greedy")).isBetween(350L, 450L);
    assertThat(held.get("modest")).isBetween(350L, 450L);
  }

  /** Who has more than its share is not kept waiting by others. */
  @Test
  void it_is_crowded_for_a_while_after_somebody_was_turned_away_because_of_others() {
    var shares = new Shares(900);
    assertThat(takeAll(shares, "first")).isEqualTo(shares.mostOfOne());
    assertThat(shares.isCrowded()).isFalse();
    takeAll(shares, "second");
    assertThat(shares.isCrowded()).isTrue();
    assertThat(shares.isCrowded(System.nanoTime() + 31_000_000_000L)).isFalse();
  }

  @Test
  void the_last_of_it_is_for_who_has_none() {
    var shares = new Shares(1);
    assertThat(shares.tryTake("one", 1)).isTrue();
    assertThat(shares.tryTake("other", 1)).isFalse();
    shares.give("one", 1);
    assertThat(shares.tryTake("other", 1)).isTrue();
    assertThat(shares.tryTake("another", 2)).isFalse();
  }
}
