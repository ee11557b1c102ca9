package org.mesohub.weather.statistics.precipitation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.mesohub.weather.statistics.time.Micros;

class HourlyCyclesTest {
  @Test
  void the_unfinished_hour_of_a_rolling_total_does_not_repeat_the_one_before() {
    var amounts = new ArrayList<Double>();
    var cycles = new HourlyCycles(false, (start, end, millimetres) -> amounts.add(millimetres));
    for (int minutes = -240; minutes <= 245; minutes += 5) {
      cycles.add(minutes * Micros.MINUTE, Math.max(0, Math.min(minutes, 60)) / 5.0);
    }
    cycles.finish();
    assertThat(amounts).filteredOn(one -> one > 0).containsExactly(12.0, 12.0, 12.0, 12.0);
  }
}
