package org.mesohub.query.local;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class QueueDelayTest {
  private static final long MS = 1_000_000;

  @Test
  void onlySustainedAndRecentWaitsCount() {
    var delay = new QueueDelay();
    delay.record(0, 100 * MS);
    assertThat(delay.nanos(100 * MS)).isZero();
    for (int i = 0; i < 100; i++) {
      delay.record(i * MS, (i + 100) * MS);
    }
    assertThat(delay.nanos(200 * MS)).isBetween(99 * MS, 100 * MS);
    assertThat(delay.nanos(5_000 * MS)).isZero();
    delay.record(5_000 * MS, 5_001 * MS);
    assertThat(delay.nanos(5_001 * MS)).isZero();
  }
}
