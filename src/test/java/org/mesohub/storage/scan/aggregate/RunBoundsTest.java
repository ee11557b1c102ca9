package org.mesohub.storage.scan.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class RunBoundsTest {
  @Test
  void findsWhatALinearSearchFinds() {
    var random = new Random(1);
    for (int trial = 0; trial < 2_000; trial++) {
      var times = new long[1 + random.nextInt(30)];
      for (int row = 1; row < times.length; row++) {
        times[row] = times[row - 1] + (random.nextInt(5) == 0 ? random.nextInt(50) : 10);
      }
      times[0] = random.nextInt(9) == 0 ? Long.MIN_VALUE : 0;
      int from = random.nextInt(times.length);
      int to = random.nextInt(from, times.length + 1);
      long last = random.nextInt(-5, 400);
      int expected = from;
      while (expected < to && times[expected] <= last) {
        expected++;
      }

      assertThat(RunBounds.after(times, from, to, last)).as("trial %d", trial).isEqualTo(expected);
    }
  }
}
