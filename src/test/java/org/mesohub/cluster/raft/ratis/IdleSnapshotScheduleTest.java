package org.mesohub.cluster.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IdleSnapshotScheduleTest {
  private static final long LONG = 5 << 20;

  private final IdleSnapshotSchedule schedule = new IdleSnapshotSchedule();

  @Test
  void a_long_log_gets_one_snapshot_each_time_it_becomes_idle() {
    for (int round = 0; round < 2; round++) {
      assertThat(schedule.isDue(100, false)).isFalse();
      assertThat(schedule.isDue(100, false)).as("short").isFalse();
      assertThat(schedule.isDue(LONG, false)).as("growing").isFalse();
      assertThat(schedule.isDue(LONG, true)).as("postponed").isFalse();
      assertThat(schedule.isDue(LONG + 50, false)).as("only probes").isTrue();
      assertThat(schedule.isDue(LONG + 50, false)).as("in progress or failed").isFalse();
    }
  }
}
