package org.mesohub.node.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FollowerStalenessTest {
  private final FollowerStaleness age = new FollowerStaleness();

  @Test
  void aFollowerThatHasEverythingIsAsOldAsWhatItLastHeard() {
    assertThat(age.nanos(5)).isEmpty();
    age.note(7, 10, 7);
    assertThat(age.nanos(12)).hasValue(2);
    age.note(9, 20, 9);
    assertThat(age.nanos(20)).hasValue(0);
  }

  @Test
  void aFollowerThatCatchesUpIsOldHoweverMuchItHears() {
    age.note(7, 10, 7);
    for (int now = 1_000; now < 2_000; now++) {
      age.note(5_000 + now, now, now);
      assertThat(age.nanos(now)).hasValue(now - 10);
    }
    age.applied(6_000);
    assertThat(age.nanos(2_000)).hasValue(1_000);
  }

  /** The leader commits an entry at every moment; the follower applies them later, in order. */
  @Test
  void itIsNeverYoungerThanTheFirstEntryThatItLacks() {
    for (long seed = 0; seed < 200; seed++) {
      var random = new Random(seed);
      var follower = new FollowerStaleness();
      var committed = new TreeMap<Long, Long>(); // entry, when
      long applied = 0;
      for (long now = 1; now < 500; now++) {
        committed.put(now, now);
        applied += random.nextInt((int) (now - applied) + 1) / (1 + random.nextInt(3));
        if (random.nextInt(4) == 0) {
          follower.note(now, now, applied);
        } else {
          follower.applied(applied);
        }
        Long lacking = committed.higherKey(applied);
        long least = lacking == null ? 0 : now - committed.get(lacking);
        assertThat(follower.nanos(now).orElse(Long.MAX_VALUE))
            .as("seed %d at %d", seed, now)
            .isGreaterThanOrEqualTo(least);
      }
      follower.note(500, 500, 500);
      assertThat(follower.nanos(501)).hasValue(1);
    }
  }
}
