package org.mesohub.weather.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

class TimingTest {
  private static final long NOW = Instant.parse("2030-01-01T00:00:00Z").toEpochMilli() * 1_000;
  private static final List<String> ZONES =
      List.of("UTC", "Atlantic/Azores", "America/Denver", "Pacific/Kiritimati", "Etc/GMT+12");

  private static Timing timing(String every, String from, String to, String start, boolean counts) {
    var options = new StatisticsOptions();
    options.every = every;
    options.zone = "station,UTC";
    options.from = from;
    options.to = to;
    options.dayStarts = start;
    options.fromStart = counts;
    return Timing.of(options, NOW);
  }

  @Test
  void the_whole_periods_of_a_year_exclude_the_years_beside_it() {
    TimeRange read = timing("year", "2024", "2025", "", false).wholePeriods();
    assertThat(Micros.length(read) / Micros.DAY).isBetween(366L, 372L);
  }

  @Test
  void whole_periods_contain_the_period_of_every_day_in_every_zone() {
    for (int seed = 0; seed < 2_000; seed++) {
      var random = new Random(seed);
      LocalDate first = LocalDate.of(2021, 1, 1).plusMonths(random.nextInt(13));
      Timing timing =
          timing(
              pick(random, List.of("day", "week", "10d", "month", "season", "year")),
              bound(random, first),
              bound(random, first.plusMonths(1 + random.nextInt(13))),
              pick(random, List.of("", "", "09:00", "21:00")),
              random.nextInt(4) == 0);
      TimeRange read = timing.wholePeriods();
      for (String zone : ZONES) {
        Periods periods = timing.in(ZoneId.of(zone));
        TimeRange range = periods.range();
        long lastWholeDay = periods.day(range.toMicros()).fromMicros() - 1;
        TimeRange needed = periods.at(range.fromMicros()).span(periods.at(lastWholeDay));
        assertThat(read.intersect(needed)).as("seed %d in %s", seed, zone).isEqualTo(needed);
      }
    }
  }

  /** A date or an instant, within a day of the start of a month. */
  private static String bound(Random random, LocalDate month) {
    return month.plusDays(random.nextInt(3) - 1)
        + pick(random, List.of("", "", "T00:00Z", "T12:00Z", "T23:30"));
  }

  private static String pick(Random random, List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
