package org.mesohub.node.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestsTest {
  private final List<Long> pauses = new ArrayList<>();

  @Test
  void work_rests_two_thirds_of_its_time_and_two_seconds_at_most_while_clients_wait() {
    var rests = new Rests(() -> true, pauses::add);
    rests.after(30_000_000);
    rests.after(60_000_000_000L);
    assertThat(pauses).containsExactly(60L, 2_000L);
  }

  @Test
  void waiting_for_a_core_counts_as_rest() {
    var rests = new Rests(() -> true, pauses::add);
    rests.afterComputing(30_000_000, 30_000_000);
    rests.afterComputing(30_000_000, 70_000_000);
    rests.afterComputing(30_000_000, 300_000_000);
    assertThat(pauses).containsExactly(60L, 20L, 0L);
  }

  @Test
  void nobody_waits_for_nothing() {
    new Rests(() -> false, pauses::add).after(30_000_000);
    assertThat(pauses).isEmpty();
  }
}
