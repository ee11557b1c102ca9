package org.mesohub.node.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.RunRef;

class DamagedDaysTest {
  private static final Day FIRST = new Day(17_606);
  private static final Day SECOND = new Day(17_607);

  private static CompactionPlan.Task task(Day... days) {
    var inputs = new TreeMap<Day, List<RunRef>>();
    for (Day day : days) {
      inputs.put(day, List.of());
    }
    return new CompactionPlan.Task(inputs);
  }

  @Test
  void they_are_left_out_for_an_hour_or_until_somebody_asks() {
    var now = new AtomicLong(-5);
    var damaged = new DamagedDays(now::get);
    List<CompactionPlan.Task> all = List.of(task(FIRST, SECOND), task(FIRST));
    assertThat(damaged.spare(all)).isEqualTo(all);
    damaged.add(Set.of(FIRST));
    assertThat(damaged.spare(all)).containsExactly(task(SECOND));
    now.addAndGet(TimeUnit.HOURS.toNanos(1) - 1);
    damaged.add(Set.of(SECOND));
    assertThat(damaged.spare(all)).isEmpty();
    now.incrementAndGet();
    assertThat(damaged.spare(all)).isEqualTo(all);
    damaged.add(Set.of(FIRST));
    damaged.forget();
    assertThat(damaged.spare(all)).isEqualTo(all);
  }
}
