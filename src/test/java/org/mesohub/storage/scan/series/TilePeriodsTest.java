package org.mesohub.storage.scan.series;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;

class TilePeriodsTest {
  private static TimeRange days(int from, int to) {
    return new TimeRange(from * Day.MICROS, to * Day.MICROS);
  }

  @Test
  void short_periods_are_joined_within_a_window_of_64_days() {
    List<TilePeriod> periods =
        List.of(days(0, 8), days(8, 16), days(16, 48), days(48, 56), days(58, 64), days(64, 72))
            .stream()
            .map(range -> new TilePeriod(range, Set.of(), null))
            .toList();

    assertThat(TilePeriods.joined(periods, 16))
        .map(TilePeriod::range)
        .containsExactly(days(0, 16), days(16, 48), days(48, 64), days(64, 72));
  }
}
