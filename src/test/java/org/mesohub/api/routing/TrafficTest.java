package org.mesohub.api.routing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TrafficTest {
  private static final long SECOND = 1_000_000_000L;

  @Test
  void a_stream_in_use_counts_as_busy_for_some_seconds_after_its_last_message() {
    var traffic = new Traffic(0);
    for (long time = 0; time <= 100 * SECOND; time += SECOND / 2) {
      traffic.onMessage(time);
      assertThat(traffic.isBusy(time)).isTrue();
    }
    assertThat(traffic.isBusy(109 * SECOND)).isTrue();
    assertThat(traffic.isBusy(111 * SECOND)).isFalse();
  }

  @Test
  void the_heartbeats_of_a_quiet_link_do_not() {
    var traffic = new Traffic(0);
    for (long time = 40 * SECOND; time < 1_000 * SECOND; time += 40 * SECOND) {
      for (int fragment = 0; fragment < 3; fragment++) {
        traffic.onMessage(time);
      }
      assertThat(traffic.isBusy(time)).isFalse();
    }
  }
}
