package org.mesohub.node.upkeep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.upkeep.GarbageCollectionSchedule.Load.BUSY;
import static org.mesohub.node.upkeep.GarbageCollectionSchedule.Load.FULL;
import static org.mesohub.node.upkeep.GarbageCollectionSchedule.Load.IDLE;

import org.junit.jupiter.api.Test;

class GarbageCollectionScheduleTest {
  private static final long MINUTE = 60_000_000_000L;
  private static final long MIB = 1 << 20;

  private final GarbageCollectionSchedule schedule = new GarbageCollectionSchedule(0);

  @Test
  void while_commits_go_on_garbage_waits_until_it_is_an_eighth_of_what_is_kept() {
    schedule.looked(0, 5 * MIB, 800 * MIB);

    assertThat(schedule.isDue(BUSY, 10 * MINUTE, 104 * MIB, true)).isFalse();
    assertThat(schedule.isDue(BUSY, 10 * MINUTE, 105 * MIB, true)).isTrue();
  }

  @Test
  void while_commits_go_on_looks_are_a_minute_apart_at_least_and_an_hour_at_most() {
    schedule.looked(0, 0, 800 * MIB);

    assertThat(schedule.isDue(BUSY, MINUTE - 1, 1_000 * MIB, true)).isFalse();
    assertThat(schedule.isDue(BUSY, MINUTE, 1_000 * MIB, true)).isTrue();
    assertThat(schedule.isDue(BUSY, 60 * MINUTE - 1, 0, false)).isFalse();
    assertThat(schedule.isDue(BUSY, 60 * MINUTE, 0, false)).isTrue();
  }

  @Test
  void a_small_busy_store_is_collected_every_ten_minutes() {
    schedule.looked(0, 0, 5 * MIB);

    assertThat(schedule.isDue(BUSY, 10 * MINUTE - 1, 0, false)).isFalse();
    assertThat(schedule.isDue(BUSY, 10 * MINUTE, 0, false)).isTrue();
  }

  @Test
  void an_idle_node_collects_what_was_replaced_while_it_was_busy() {
    schedule.looked(0, 100, 800 * MIB);

    assertThat(schedule.isDue(IDLE, MINUTE, 100, false)).isFalse();
    assertThat(schedule.isDue(IDLE, MINUTE, 101, false)).isTrue();
  }

  @Test
  void a_full_node_looks_after_each_compaction_and_once_a_minute() {
    schedule.looked(0, 0, 800 * MIB);

    assertThat(schedule.isDue(FULL, 1, 0, false)).isFalse();
    assertThat(schedule.isDue(FULL, 1, 0, true)).isTrue();
    assertThat(schedule.isDue(FULL, MINUTE, 0, false)).isTrue();
  }
}
