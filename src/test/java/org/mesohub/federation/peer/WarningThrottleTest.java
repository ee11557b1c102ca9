package org.mesohub.federation.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WarningThrottleTest {
  private static final long HOUR = 60 * WarningThrottle.WINDOW_NANOS;
  private static final long SECOND = WarningThrottle.WINDOW_NANOS / 60;

  private final WarningThrottle troubles = new WarningThrottle();

  @Test
  void what_lasts_is_told_once_and_so_is_its_end() {
    assertThat(troubles.onRecovery()).as("connected for the first time").isTrue();
    assertThat(troubles.onRecovery()).isFalse();
    int told = 0;
    for (long now = 0; now < HOUR; now += SECOND) {
      told += troubles.onError("refused", now) ? 1 : 0;
      told += troubles.onError("no such host", now) ? 1 : 0;
    }
    assertThat(told).as("one for each of two endpoints").isEqualTo(2);
    assertThat(troubles.onRecovery()).isTrue();
    assertThat(troubles.onRecovery()).isFalse();
  }

  @Test
  void what_comes_and_goes_is_told_once_a_minute() {
    troubles.onRecovery();
    int told = 0;
    for (long now = 0; now < HOUR; now += SECOND) {
      told += troubles.onError("reset", now) ? 1 : 0;
      told += troubles.onRecovery() ? 1 : 0;
    }
    assertThat(told).as("beginnings and ends").isEqualTo(2 * 60);
  }

  @Test
  void a_trouble_that_came_back_soon_and_lasts_is_told_after_a_minute() {
    assertThat(troubles.onError("reset", 0)).isTrue();
    troubles.onRecovery();
    assertThat(troubles.onError("reset", SECOND)).isFalse();
    assertThat(troubles.onError("reset", WarningThrottle.WINDOW_NANOS)).isTrue();
  }

  @Test
  void ever_new_words_are_told_a_few_times_a_minute() {
    int told = 0;
    for (long now = 0; now < HOUR; now += SECOND) {
      told += troubles.onError("trouble " + now, now) ? 1 : 0;
      troubles.onRecovery();
    }
    assertThat(told).isEqualTo(60 * WarningThrottle.LOGGED_MAX);
  }
}
