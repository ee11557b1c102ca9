package org.mesohub.cluster.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SendWindowTest {
  @Test
  void neverMoreIsUnderWayThanTheWindowHoldsAndAllOfItComesBack() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      SendWindow credit = new SendWindow(5, 1_000);
      ArrayDeque<Integer> underWay = new ArrayDeque<>();
      for (int i = 0; i < 500; i++) {
        if (random.nextBoolean()) {
          int size = random.nextInt(400);
          int bytes = underWay.stream().mapToInt(Integer::intValue).sum();
          boolean fits = underWay.size() < 5 && bytes + size <= 1_000;
          assertThat(credit.tryAcquire(size)).as("seed %d step %d", seed, i).isEqualTo(fits);
          if (fits) {
            underWay.add(size);
          }
        } else if (!underWay.isEmpty()) {
          credit.release(underWay.remove());
        }
        assertThat(credit.messages()).as("seed %d step %d", seed, i).isEqualTo(underWay.size());
      }
    }
  }

  @Test
  void whatWasNotTakenCannotBeGivenBack() {
    assertThatThrownBy(() -> new SendWindow(1, 1).release(0))
        .isInstanceOf(IllegalStateException.class);
  }
}
