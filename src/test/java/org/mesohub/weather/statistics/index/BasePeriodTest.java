package org.mesohub.weather.statistics.index;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;

class BasePeriodTest {
  @ParameterizedTest
  @CsvSource({
    "1948-01-01, 2026-06-01, 1991-2020",
    "1996-01-01, 2026-06-01, 1991-2020",
    "2000-01-01, 2026-06-01, 2000-2025",
    "2022-01-20, 2026-06-01, 2022-2025",
    "2022-03-01, 2026-06-01, 2023-2025",
    "2023-03-01, 2026-06-01, none",
    "1900-01-01, 1981-01-01, 1951-1980"
  })
  void a_record_has_the_standard_period_or_its_last_whole_years(
      String from, String to, String expected) {
    var rows = new TimeRange(Timestamps.parse(from), Timestamps.parse(to));
    assertThat(
            BasePeriod.ofRecord(rows, Timestamps.parse("2026-06-01"))
                .map(BasePeriod::toString)
                .orElse("none"))
        .isEqualTo(expected);
  }
}
