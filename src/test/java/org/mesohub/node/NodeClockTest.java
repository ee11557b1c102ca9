package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Day;
import org.mesohub.observation.Timestamps;

class NodeClockTest {
  private static final long START = Timestamps.parse("2026-05-01");

  private long wall = START;
  private long uptimeNanos;
  private long logged = START;

  private NodeClock start() {
    return new NodeClock(() -> wall, () -> uptimeNanos, () -> logged);
  }

  private void pass(Duration time) {
    uptimeNanos += time.toNanos();
    wall += time.toNanos() / 1_000;
  }

  @Test
  void commit_times_ignore_a_jump_that_is_corrected() {
    NodeClock clock = start();
    wall += 3_650 * Day.MICROS;
    pass(Duration.ofSeconds(5));
    assertThat(clock.commitMicros()).isEqualTo(START + 5_000_000);
    assertThat(clock.problem().orElseThrow()).contains("jumped from 2026-05-01T00:00:05Z to 2036");

    wall -= 3_650 * Day.MICROS;
    assertThat(clock.commitMicros()).isEqualTo(wall);
    assertThat(clock.problem()).isEmpty();
  }

  @Test
  void a_jump_that_lasts_a_day_is_followed() {
    NodeClock clock = start();
    wall += 30 * Day.MICROS;
    assertThat(clock.commitMicros()).isEqualTo(START);
    pass(Duration.ofHours(23));
    assertThat(clock.problem()).isPresent();
    pass(Duration.ofHours(1));
    assertThat(clock.commitMicros()).isEqualTo(wall);
  }

  @Test
  void a_machine_that_was_off_or_asleep_for_a_year_is_as_usual() {
    wall += 365 * Day.MICROS;
    NodeClock clock = start();
    assertThat(clock.commitMicros()).isEqualTo(wall);
    pass(Duration.ofDays(365));
    assertThat(clock.commitMicros()).isEqualTo(wall);
    assertThat(clock.problem()).isEmpty();
  }

  @Test
  void the_correction_of_a_clock_that_was_behind_is_followed_at_once() {
    wall = 0;
    NodeClock clock = start();
    assertThat(clock.read().isBehind()).isTrue();
    assertThat(clock.problem().orElseThrow()).contains("says 1970", "after 2026-05-01");

    wall = START + 3 * Day.MICROS;
    assertThat(clock.commitMicros()).isEqualTo(wall);
    assertThat(clock.problem()).isEmpty();
  }

  @Test
  void a_jump_is_measured_from_the_last_time_that_agreed_with_the_log() {
    NodeClock clock = start();
    wall = 0;
    assertThat(clock.problem().orElseThrow()).contains("says 1970");
    wall = START + 3_650 * Day.MICROS;
    assertThat(clock.commitMicros()).isEqualTo(START);
  }

  @Test
  void a_clock_that_was_never_set_is_behind_without_a_log() {
    wall = 0;
    logged = 0;
    assertThat(start().problem()).isPresent();
  }
}
