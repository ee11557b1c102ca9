package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyHashSetTest {
  private static int hash(Random random, int mask) {
    int hash = random.nextInt() & mask;
    return hash == 0 ? 1 : hash;
  }

  /** Any bits; all in one part, many twice; all in two parts. */
  @ParameterizedTest
  @ValueSource(ints = {-1, 0x0007ffff, 0x80ffffff})
  void holds_what_a_set_holds(int mask) {
    var random = new Random(mask);
    var hashes = new KeyHashSet();
    Set<Integer> oracle = new HashSet<>();
    int wrong = 0;
    for (int i = 0; i < 200_000; i++) {
      int hash = hash(random, mask);
      wrong += hashes.has(hash) == oracle.contains(hash) ? 0 : 1;
      hashes.add(hash);
      oracle.add(hash);
    }

    assertThat(wrong).isZero();
    assertThat(oracle).allMatch(hashes::has);
  }

  @Test
  void a_large_put_moves_a_small_share_of_a_large_day() {
    var random = new Random(1);
    var hashes = new KeyHashSet();
    int grownMax = 0;
    for (int put = 0; put < 200; put++) {
      int before = hashes.room();
      for (int row = 0; row < 20_000; row++) {
        hashes.add(hash(random, -1));
      }
      grownMax = Math.max(grownMax, hashes.room() - before);
    }

    assertThat(hashes.room()).isEqualTo(1 << 22);
    assertThat(grownMax).as("one table would grow by 2,097,152").isLessThan(200_000);
  }

  @ParameterizedTest
  @ValueSource(ints = {1 << 4, 1 << 15, 1 << 18, 1 << 21})
  void a_power_of_two_has_room_for_as_many(int count) {
    var random = new Random(count);
    var hashes = new KeyHashSet();
    for (int i = 0; i < count; i++) {
      hashes.add(hash(random, -1));
    }

    assertThat(hashes.room()).isEqualTo(count);
    assertThat(hashes.hasGrown()).isEqualTo(count > 1 << 4);
  }
}
