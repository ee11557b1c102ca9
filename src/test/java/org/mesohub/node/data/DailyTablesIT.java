package org.mesohub.node.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * A logger's daily table beside its hourly one. Rain: 4 mm on 2 June at 03:00, 20 and 10 mm at
 * 21:00 and 22:00, 5 mm on 3 June at 03:00 and 2 mm at 20:00. A gust came on 2 June at 20:42, and
 * the first frost late on 3 June.
 */
class DailyTablesIT extends CommandsOnNode {
  private static final Map<Integer, Integer> RAIN = Map.of(27, 4, 45, 20, 46, 10, 51, 5, 68, 2);
  private static final String SECOND = "--from 2025-06-02 --to 2025-06-03";
  private static final String STORM = "--every all --from 2025-06-02T18:00 --to 2025-06-03T18:00";

  private static final String DAILY =
      """
      "TOA5","X","CR1000X","1","CR1000X.Std.06.00","CPU:meso.CR1X","1","Daily"
      "TIMESTAMP","RECORD","AirTC_Max","AirTC_TMx","AirTC_Min","AirTC_TMn","WS_ms_Max","WS_ms_TMx","Rain_mm_Tot"
      "TS","RN","Deg C","Deg C","Deg C","Deg C","meters/second","meters/second","mm"
      "","","Max","TMx","Min","TMn","Max","TMx","Tot"
      "2025-06-02 00:00:00",1,23,"2025-06-01 14:42:00",9.5,"2025-06-01 05:42:00",9,"2025-06-01 02:42:00",0
      "2025-06-03 00:00:00",2,23,"2025-06-02 14:42:00",9.5,"2025-06-02 05:42:00",27.5,"2025-06-02 20:42:00",34
      "2025-06-04 00:00:00",3,23,"2025-06-03 14:42:00",-2.5,"2025-06-03 23:42:00",9,"2025-06-03 02:42:00",7
      """;

  private void load(String network) {
    var hourly =
        new StringBuilder(
            """
            "TOA5","X","CR1000X","1","CR1000X.Std.06.00","CPU:meso.CR1X","1","Hourly"
            "TIMESTAMP","RECORD","AirTC_Avg","WS_ms_Max","Rain_mm_Tot"
            "TS","RN","Deg C","meters/second","mm"
            "","","Avg","Max","Tot"
            """);
    for (int hour = 1; hour <= 84; hour++) {
      String time = LocalDateTime.of(2025, 6, 1, 0, 0).plusHours(hour).toString().replace('T', ' ');
      int temperature = hour == 72 ? -2 : hour % 24 == 15 ? 22 : hour % 24 == 6 ? 10 : 15;
      hourly.append(
          "\"%s:00\",%d,%d,%s,%d\n"
              .formatted(
                  time, hour, temperature, hour == 45 ? 27.5 : 9, RAIN.getOrDefault(hour, 0)));
    }
    put(network, "--zone -06:00", hourly.toString());
    put(network, "--zone -06:00", DAILY);
  }

  /** Each row from its first statistic to its coverage. */
  private List<String> stats(String network, String variables, String statistics, String options) {
    String csv =
        ok(
            "stats -n %s -v %s --stat %s -f csv %s"
                .formatted(network, variables, statistics, options));
    int end = 6 + statistics.split(",", -1).length;
    return csv.lines()
        .skip(1)
        .map(line -> String.join(" ", List.of(line.split(",", -1)).subList(5, end)))
        .toList();
  }

  private void flag(String network, String variable, String minute) {
    ok(
        "flag -s %s/X -v %s --from 2025-06-02T%s --to 2025-06-02T%s:30 --as bad --reason test"
            .formatted(network, variable, minute, minute));
  }

  @Test
  void a_range_has_only_its_own_hours() {
    load("storm");
    assertThat(stats("storm", "precipitation", "sum", STORM)).containsExactly("35.0 1.0");
    assertThat(stats("storm", "wind_speed_of_gust.max", "max", STORM)).containsExactly("27.5 1.0");
    assertThat(
            stats(
                "storm",
                "precipitation",
                "sum",
                "--every all --from 2025-06-01T18:00 --to 2025-06-03T18:00"))
        .containsExactly("39.0 1.0");
  }

  @Test
  void the_last_minutes_of_a_day_count_for_a_range_that_begins_with_them() {
    var rows = new StringBuilder("time,lwe_thickness_of_precipitation_amount[mm]/300s\n");
    for (int step = 1; step <= 300; step++) {
      rows.append("%sZ,1\n".formatted(LocalDateTime.of(2025, 6, 2, 0, 0).plusMinutes(5L * step)));
    }
    put("minutes", "--zone UTC", rows.toString());
    put(
        "minutes",
        "--zone UTC",
        "time,lwe_thickness_of_precipitation_amount[mm]/86400s\n2025-06-03T00:00Z,288\n");
    assertThat(
            stats(
                "minutes",
                "precipitation",
                "sum",
                "--every all --zone UTC --from 2025-06-02T23:50 --to 2025-06-03T00:30"))
        .containsExactly("8.0 1.0");
  }

  @Test
  void an_observers_day_has_no_frost_from_after_its_end() {
    load("observer");
    assertThat(
            stats(
                "observer",
                "air_temperature.min",
                "min",
                "--day-starts 07:00 --from 2025-06-02 --to 2025-06-04"))
        .containsExactly("10.0 1.0", "-2.0 1.0");
  }

  @Test
  void extremes_include_the_reported_ones_with_their_times() {
    load("times");
    assertThat(
            stats(
                "times",
                "daily_temperature,wind_speed_of_gust.max,air_temperature",
                "max,max_time",
                SECOND))
        .containsExactly(
            "23.0 2025-06-02T20:42:00Z 1.0",
            "27.5 2025-06-03T02:42:00Z 1.0",
            "23.0 2025-06-02T20:42:00Z 1.0");
    assertThat(stats("times", "air_temperature", "p100", SECOND)).containsExactly("22.0 1.0");
  }

  @Test
  void the_later_correction_of_a_day_prevails() {
    load("fixed");
    put("fixed", "--zone -06:00", "date,precip_mm,tmax_c\n2025-06-02,41.0,21.0\n");
    assertThat(stats("fixed", "precipitation", "sum", SECOND)).containsExactly("41.0 1.0");
    assertThat(stats("fixed", "air_temperature.max,air_temperature", "max", SECOND))
        .containsExactly("21.0 1.0", "21.0 1.0");

    put(
        "fixed",
        "",
        "time,lwe_thickness_of_precipitation_amount[mm]/86400s\n2025-06-03T06:00Z,38\n");
    assertThat(stats("fixed", "precipitation", "sum", SECOND)).containsExactly("38.0 1.0");
  }

  @Test
  void a_bad_value_takes_the_days_report_with_it_until_that_is_corrected() {
    load("spike");
    flag("spike", "gusts", "21:00");
    flag("spike", "precipitation", "21:00");
    assertThat(stats("spike", "wind_speed_of_gust.max", "max", SECOND))
        .containsExactly("9.0 0.9583");
    assertThat(stats("spike", "precipitation", "sum", SECOND)).containsExactly("14.0 0.9583");

    put(
        "spike",
        "",
        "time,wind_speed_of_gust[m/s]/86400s,lwe_thickness_of_precipitation_amount[mm]/86400s\n2025-06-03T06:00Z,12,17\n");
    assertThat(stats("spike", "wind_speed_of_gust.max", "max", SECOND)).containsExactly("12.0 1.0");
    assertThat(stats("spike", "precipitation", "sum", SECOND)).containsExactly("17.0 1.0");
  }

  @Test
  void a_reported_minimum_lends_no_coverage_to_the_maximum() {
    load("half");
    ok(
        "flag -s half/X -v temp --from 2025-06-02T09:30 --to 2025-06-02T21:30 --as bad --reason test");
    assertThat(stats("half", "air_temperature", "min", SECOND)).containsExactly("9.5 1.0");
    assertThat(stats("half", "air_temperature", "min,max", SECOND)).containsExactly("9.5 15.0 0.5");
  }

  @Test
  void a_bad_value_that_explains_nothing_leaves_the_days_report() {
    load("night");
    flag("night", "temp", "02:00");
    assertThat(stats("night", "air_temperature.max", "max", SECOND)).containsExactly("23.0 1.0");
    flag("night", "temp", "15:00");
    assertThat(stats("night", "air_temperature.max", "max", SECOND)).containsExactly("15.0 0.9167");
  }

  @Test
  void a_gauge_that_is_read_each_morning_has_its_own_days() {
    put(
        "gauge",
        "--zone -06:00",
        "time,lwe_thickness_of_precipitation_amount[mm]/86400s\n2025-06-02 07:00,0\n2025-06-03 07:00,12\n2025-06-04 07:00,0\n");
    assertThat(ok("stats -n gauge -v precipitation --stat sum -f csv " + SECOND))
        .contains(
            ",2025-06-02,precipitation,mm,12.0,1.0,", "2025-06-02T13:00:00Z,2025-06-03T13:00:00Z");
    assertThat(stats("gauge", "precipitation", "sum", SECOND + " --day-starts 00:00"))
        .containsExactly("12.0 0.5484");
  }

  @Test
  void an_hours_extreme_counts_for_its_hour_and_its_day() {
    put(
        "hours",
        "",
        """
        time,air_temperature[Cel],air_temperature_maximum[Cel]/3600s
        2025-06-02T13:00Z,20,20
        2025-06-02T14:00Z,19,23
        """);
    assertThat(stats("hours", "temp", "max", SECOND)).containsExactly("23.0 0.0833");
    assertThat(
            stats(
                "hours",
                "temp",
                "max",
                "--every hour --from 2025-06-02T13:00 --to 2025-06-02T15:00"))
        .containsExactly("23.0 1.0", "19.0 1.0");
  }
}
