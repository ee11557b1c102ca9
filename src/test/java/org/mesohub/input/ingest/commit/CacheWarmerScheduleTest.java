package org.mesohub.input.ingest.commit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CacheWarmerScheduleTest {
  private static final long ROUND_NANOS = 100;

  private long now;
  private long commit = 1;
  private int rounds;
  private boolean fails;
  private final CacheWarmerSchedule standby =
      new CacheWarmerSchedule(this::round, () -> commit, () -> now);

  private void round() {
    rounds++;
    now += ROUND_NANOS;
    if (fails) {
      throw new IllegalStateException("no chunk");
    }
  }

  @AfterEach
  void close() {
    standby.close();
  }

  @Test
  void plays_only_while_another_leads() {
    standby.runIfDue(false);
    assertThat(rounds).isZero();
    standby.runIfDue(true);
    assertThat(rounds).isOne();
  }

  @Test
  void leaves_an_idle_node_alone() {
    standby.runIfDue(true);
    now += 1_000 * ROUND_NANOS;
    standby.runIfDue(true);
    assertThat(rounds).isOne();
    commit++;
    standby.runIfDue(true);
    assertThat(rounds).isEqualTo(2);
  }

  @Test
  void works_a_twentieth_of_the_time_also_when_rounds_fail() {
    fails = true;
    standby.runIfDue(true);
    commit++;
    now = 20 * ROUND_NANOS - 1;
    standby.runIfDue(true);
    assertThat(rounds).isOne();
    now++;
    standby.runIfDue(true);
    assertThat(rounds).isEqualTo(2);
  }
}
