package org.mesohub.api.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class WayDelayTest {
  private static final long MS = 1_000_000;

  @Test
  void what_waited_on_its_way_is_known_to_be_late() {
    for (long apart : new long[] {0, 3_600_000 * MS, -3_600_000 * MS}) {
      var delay = new WayDelay(100 * MS);
      assertThat(delay.arrived(120 * MS + apart, 140 * MS)).isEqualTo(40 * MS);
      assertThat(delay.arrived(620 * MS + apart, 640 * MS)).isZero();
      assertThat(delay.arrived(1_120 * MS + apart, 4_140 * MS)).isEqualTo(3_000 * MS);
      assertThat(delay.arrived(4_620 * MS + apart, 4_640 * MS)).isZero();
    }
  }

  /** The real delay is never more than what is told and the shortest delay together. */
  @Test
  void clocks_that_drift_apart_make_nothing_late() {
    var random = new Random(1);
    for (double drift : new double[] {0, 0.0002, -0.0002}) {
      var delay = new WayDelay(0);
      long shortest = 5 * MS;
      for (long second = 1; second < 100_000; second++) {
        long sent = second * 1_000 * MS;
        long way = shortest + (random.nextInt(10) == 0 ? random.nextInt(3_000) * MS : 0);
        long told = delay.arrived((long) (sent * (1 + drift)), sent + way);
        if (second > 100) {
          assertThat(told).as("second %d", second).isBetween(way - shortest - 3 * MS, way + 3 * MS);
        }
      }
    }
  }
}
