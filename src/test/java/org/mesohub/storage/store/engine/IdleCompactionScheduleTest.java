package org.mesohub.storage.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class IdleCompactionScheduleTest {
  private static final long MIB = 1 << 20;

  private final IdleCompactionSchedule schedule = new IdleCompactionSchedule();

  @Test
  void leavesAFewMegabytesToAFeedUntilItEnds() {
    for (int period = 0; period < 78; period++) {
      int checkpoints = Math.min(period, 60) / 6;
      assertThat(schedule.isDue(checkpoints, 8 * MIB, 5 * MIB)).isFalse();
    }
    assertThat(schedule.isDue(10, 8 * MIB, 5 * MIB)).isTrue();
  }

  @Test
  void waitsForAPeriodWithoutWrites() {
    for (int writes = 0; writes < 5; writes++) {
      assertThat(schedule.isDue(writes, 100 * MIB, 50 * MIB)).isFalse();
    }
    assertThat(schedule.isDue(4, 100 * MIB, 50 * MIB)).isTrue();
  }

  @Test
  void leavesDenseAndSmallFilesAlone() {
    for (int period = 0; period < 20; period++) {
      schedule.isDue(0, 0, 0);
    }
    assertThat(schedule.isDue(0, 100 * MIB, 85 * MIB)).isFalse();
    assertThat(schedule.isDue(0, MIB, 1)).isFalse();
    assertThat(schedule.isDue(0, 100 * MIB, 84 * MIB)).isTrue();
  }

  @Test
  void pausesFourTimesAsLongAsAPassTook() {
    schedule.compacted(10, 8 * MIB);
    assertThat(periodsUntilDue()).isEqualTo(40);
  }

  @Test
  void backsOffWhilePassesGainNothing() {
    var pauses = new ArrayList<Integer>();
    for (int pass = 0; pass < 10; pass++) {
      schedule.compacted(0, 4_096);
      pauses.add(periodsUntilDue());
    }
    assertThat(pauses).containsExactly(4, 8, 16, 32, 64, 128, 256, 512, 720, 720);
    schedule.compacted(0, MIB);
    assertThat(periodsUntilDue()).isEqualTo(2);
  }

  private int periodsUntilDue() {
    int periods = 0;
    while (!schedule.isDue(0, 100 * MIB, 50 * MIB)) {
      periods++;
    }
    return periods;
  }
}
