package org.mesohub.weather.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;
import static org.mesohub.weather.check.Network.HOUR;
import static org.mesohub.weather.check.Network.TEMPERATURE;
import static org.mesohub.weather.check.Network.at;
import static org.mesohub.weather.check.Network.key;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Change.Grade;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.weather.check.Unchecked.Reason;

@Tag("long")
class CheckSuiteTest {
  private static final Column DEW_POINT = Column.decimal("dew_point_temperature", 0, "Cel");
  private static final Column HUMIDITY = Column.decimal("relative_humidity", 0, "%");
  private static final Column PRESSURE = Column.decimal("surface_air_pressure", 0, "hPa");
  private static final Column MAXIMUM = Column.decimal("air_temperature_maximum", 3_600, "Cel");
  private static final Column MINIMUM = Column.decimal("air_temperature_minimum", 3_600, "Cel");
  private static final Column HOURLY_RAIN = Column.decimal(Gauges.TOTAL.variable(), 3_600, "mm");

  /** Station, check, first and last hour, and rows. */
  private static List<String> spans(List<Finding> findings) {
    return findings.stream()
        .map(one ->
            "%s %s %d-%d %d"
                .formatted(
                    one.station().station(),
                    one.check(),
                    (one.fromMicros() - at(0)) / HOUR,
                    (one.toMicros() - at(0)) / HOUR,
                    one.rows()))
        .toList();
  }

  private static Network alone(int days) {
    var network = new Network();
    network.place(0, 0, days);
    return network;
  }

  private static Grade grade(Finding finding) {
    return ((Change.Flag) finding.flag(Grade.BAD).change()).grade();
  }

  private static Edit flag(int station, double from, double to, Grade grade) {
    return new Edit(
        key(station), new TimeRange(at(from), at(to)), new Change.Flag("all", grade), "seen");
  }

  @Test
  void a_healthy_network_has_no_findings_and_is_compared_throughout() {
    var network = Network.withTemperatures(15, 31);
    assertThat(network.check()).isEmpty();
    assertThat(network.unchecked).allMatch(one -> one.rows() <= 3);
  }

  @Test
  void single_errors_are_found_in_any_unit_and_between_full_hours() {
    var network = Network.withTemperatures(15, 10);
    network.shift(6, 100, 101, 5);
    network.shift(8, 120, 121, -9);
    network.shift(4, 140.3, 140.6, 6);
    List<Finding> found = network.check();
    assertThat(spans(found))
        .containsExactly(
            "S4 neighbours 140-140 2", "S6 neighbours 100-100 1", "S8 neighbours 120-120 1");
    assertThat(found.get(2).value() - found.get(2).expected()).isCloseTo(-9, within(2.0));
    assertThat(found.get(2).neighbours()).hasSize(8).contains(key(7)).doesNotContain(key(8));
  }

  @ParameterizedTest
  @CsvSource({
    "60,  2, 700,  868, offset",
    "60,  8, 1370, 1440, offset",
    "4,   8, 55,   96,  level",
    "120, 8, 730,  2880, offset",
    "120, 4, 730,  2600, offset",
    "40,  8, 0,    960, level",
    "40, -8, 0,    700, level",
    "2,   8, 0,    48,  level"
  })
  void a_lasting_error_is_blamed_on_its_station_alone(
      int days, int kelvins, int from, int to, String check) {
    var network = Network.withTemperatures(10, days);
    network.shift(6, from, to, kelvins);
    List<Finding> found = network.check();
    assertThat(found).extracting(Finding::station).containsOnly(key(6));
    assertThat(spans(found)).hasSize(1);
    assertThat(found.get(0).check()).hasToString(check);
    assertThat(found.get(0).fromMicros()).isEqualTo(at(from));
    assertThat(found.get(0).toMicros()).isEqualTo(at(to - 1));
    assertThat(found.get(0).value() - found.get(0).expected()).isCloseTo(kelvins, within(1.2));
  }

  @Test
  void one_day_of_one_station_is_judged_by_the_history_and_the_neighbours() {
    var network = Network.withTemperatures(10, 120);
    network.shift(6, 30 * 24, 120 * 24, 4);
    var lastDay = new TimeRange(at(119 * 24), at(120 * 24));
    assertThat(spans(network.check(key(6)::equals, lastDay)))
        .containsExactly("S6 offset 2856-2879 24");
    assertThat(network.check(key(7)::equals, lastDay)).isEmpty();
  }

  @Test
  void groups_of_stations_find_the_same() {
    var network = Network.withTemperatures(15, 20);
    network.shift(6, 200, 368, 3);
    network.shift(13, 100, 101, 6);
    List<Finding> whole = network.check();
    network.groupHoursMax = 9_000;
    assertThat(network.check()).hasSize(2).isEqualTo(whole);
  }

  @Test
  void a_summit_is_no_fault_and_without_its_elevation_is_not_judged() {
    var network = Network.withTemperatures(10, 5);
    double elevation = network.sites.get(6).elevation();
    network.shift(6, 0, 120, -9);
    network.place(6, elevation + 1_400, 5);
    assertThat(network.check()).isEmpty();
    network.place(6, Double.NaN, 5);
    assertThat(network.check()).isEmpty();
    assertThat(network.unchecked)
        .filteredOn(one -> one.check() == Check.LEVEL)
        .extracting(Unchecked::station, Unchecked::reason)
        .containsExactly(tuple(key(6), Reason.NO_ELEVATION));
  }

  @Test
  void values_flagged_good_or_bad_are_not_reported_and_bad_ones_are_no_neighbours() {
    var network = Network.withTemperatures(4, 5);
    network.shift(0, 50, 53, 9);
    network.flag(flag(0, 51, 52, Grade.GOOD));
    assertThat(spans(network.check()))
        .containsExactly("S0 neighbours 50-50 1", "S0 neighbours 52-52 1");
    network.flag(flag(1, 0, 120, Grade.BAD));
    assertThat(network.check()).isEmpty();
    assertThat(network.unchecked)
        .filteredOn(one -> one.check() == Check.NEIGHBOURS)
        .extracting(Unchecked::station, Unchecked::reason)
        .containsExactlyInAnyOrder(
            tuple(key(0), Reason.TOO_FEW_NEIGHBOURS),
            tuple(key(2), Reason.TOO_FEW_NEIGHBOURS),
            tuple(key(3), Reason.TOO_FEW_NEIGHBOURS));
  }

  @Test
  void after_its_flags_a_check_finds_nothing() {
    var network = Network.withTemperatures(10, 30);
    network.shift(6, 200, 400, 5);
    network.shift(3, 100, 101, 30);
    List<Finding> found = network.check();
    assertThat(spans(found))
        .containsExactly(
            "S6 offset 200-399 200", "S3 step 99-100 2", "S3 spike 100-100 1", "S3 step 100-101 2");
    found.stream().map(one -> one.flag(Grade.BAD)).filter(Objects::nonNull).forEach(network::flag);
    assertThat(network.flags)
        .extracting(Edit::period)
        .containsExactly(new TimeRange(at(200), at(399) + 1), new TimeRange(at(100), at(100) + 1));
    assertThat(network.check()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, 5, true", "60, 5, false", "60, 16, true", "180, 16, false", "1440, 30, false"})
  void the_step_limit_fits_the_interval(int minutes, int change, boolean fails) {
    var network = alone(2);
    network.put(0, TEMPERATURE, 0, 0);
    network.put(0, TEMPERATURE, minutes * HOUR / 60, change);
    assertThat(network.check())
        .hasSize(fails ? 1 : 0)
        .allMatch(one -> one.check() == Check.STEP && one.wrong() == null);
  }

  @ParameterizedTest
  @CsvSource({
    "air_temperature, Cel, 0.1, 12, 5, 7, true",
    "air_temperature, Cel, 1, 12, 5, 7, false",
    "air_temperature, Cel, 1, 12, 60, 25, true",
    "air_temperature, Cel, 0.1, 0, 5, 12, false",
    "air_temperature, Cel, 0.1, 12, 1440, 96, false",
    "relative_humidity, %, 1, 100, 60, 96, false",
    "relative_humidity, %, 1, 60, 60, 24, true",
    "wind_speed, m/s, 0.1, 0, 10, 16, false",
    "wind_speed, m/s, 0.1, 3, 10, 16, true",
    "wind_speed, m/s, 0.1, 0, 10, 96, true"
  })
  void the_persistence_limit_fits_the_resolution_the_interval_and_the_weather(
      String variable,
      String unit,
      double digit,
      int value,
      int minutes,
      int hours,
      boolean fails) {
    var network = alone(40);
    Column column = Column.decimal(variable, 0, unit);
    for (int i = 0; i <= 20 + hours * 60 / minutes; i++) {
      double earlier = Math.abs(value - digit * (1 + i % 2));
      network.put(0, column, i * minutes * HOUR / 60, i < 20 ? earlier : value);
    }
    assertThat(network.check())
        .hasSize(fails ? 1 : 0)
        .allMatch(
            one -> one.check() == Check.PERSISTENCE && one.rows() == hours * 60 / minutes + 1);
  }

  @Test
  void contradictions_are_found_across_units_but_not_across_unlike_intervals() {
    var network = alone(1);
    network.put(0, Column.decimal("air_temperature", 0, "[degF]"), 0, 50);
    network.put(0, DEW_POINT, 0, 12);
    network.put(0, Column.decimal("wind_speed", 0, "[kn_i]"), 0, 20);
    network.put(0, Column.decimal("wind_speed_of_gust", 0, "m/s"), 0, 8);
    network.put(0, Column.decimal("air_temperature_maximum", 86_400, "Cel"), 0, 5);
    network.put(0, Column.decimal("air_temperature_minimum", 86_400, "Cel"), 0, 6);
    assertThat(network.check())
        .extracting(Finding::evidence)
        .containsExactly(
            "6.0 °C is 1.0 °C above the maximum temperature (5.0 °C)",
            "12.0 °C is 2.0 °C above the temperature (10.0 °C)",
            "8.0 m/s is 2.3 m/s below the wind speed (10.3 m/s)");
  }

  @Test
  void a_wrong_temperature_does_not_flag_the_dew_point() {
    var network = alone(1);
    for (int hour = 0; hour < 3; hour++) {
      network.put(0, TEMPERATURE, hour * HOUR, hour == 1 ? 8 : 20);
      network.put(0, DEW_POINT, hour * HOUR, 15);
    }
    assertThat(network.check())
        .extracting(Finding::check, one -> one.wrong() != null)
        .containsExactly(tuple(Check.SPIKE, true), tuple(Check.CONSISTENCY, false));
  }

  @Test
  void a_daily_table_is_checked_against_its_month_in_other_years() {
    var network = alone(800);
    for (int day = 0; day < 800; day++) {
      double value = 10 + 15 * Math.sin((day - 45) * 2 * Math.PI / 365) + day % 3;
      network.put(0, TEMPERATURE, day * Day.MICROS, day == 680 ? 24 : value);
    }
    assertThat(spans(network.check(any -> true, new TimeRange(at(679 * 24), at(682 * 24)))))
        .containsExactly("S0 climate 16320-16320 1");
    assertThat(grade(network.findings.get(0))).isEqualTo(Grade.SUSPECT);
    assertThat(network.unchecked)
        .extracting(Unchecked::check, Unchecked::reason)
        .containsExactly(
            tuple(Check.STEP, Reason.TOO_FEW_REPORTS),
            tuple(Check.NEIGHBOURS, Reason.TOO_FEW_REPORTS));
  }

  @Test
  void a_gauge_is_reported_if_it_misses_or_invents_rain_but_not_for_a_shower() {
    var network = new Network();
    double[] usual = {0, 0, 18, 0, 22, 0, 0, 0};
    for (int station = 0; station < 10; station++) {
      network.place(station, 0, usual.length);
      double[] own = station == 2 ? new double[usual.length] : usual.clone();
      own[0] = station == 5 ? 12 : 0;
      own[6] = station == 8 ? 90 : 0;
      for (int day = 0; day < own.length; day++) {
        network.totals.add(
            new Observations.DailyTotal(key(station), Day.of(at(24 * day)), own[day], 1, null));
      }
    }
    List<Finding> found = network.check();
    assertThat(spans(found)).containsExactly("S2 dry_gauge 48-192 6", "S8 wet_gauge 144-168 1");
    assertThat(found.get(0).evidence()).isEqualTo("0.0 mm while its neighbours had 40.0 mm");
  }

  @Test
  void a_flag_on_one_amount_settles_its_day() {
    var network = new Network();
    for (int station = 0; station < 5; station++) {
      network.place(station, 0, 1);
      network.totals.add(
          new Observations.DailyTotal(key(station), Day.of(at(0)), station == 2 ? 90 : 0, 1, null));
    }
    assertThat(spans(network.check())).containsExactly("S2 wet_gauge 0-24 1");
    var amount = new Change.Flag(HOURLY_RAIN.variable() + "/3600s", Grade.GOOD);
    network.flag(new Edit(key(2), new TimeRange(at(14), at(14) + 1), amount, "a cloudburst"));
    assertThat(network.check()).isEmpty();
  }

  @Test
  void a_gauge_without_totals_has_its_range_checked_and_is_not_compared() {
    var network = alone(2);
    network.put(0, HOURLY_RAIN, HOUR, 999);
    network.put(0, HOURLY_RAIN, 30 * HOUR, 1);
    assertThat(spans(network.check())).containsExactly("S0 range 1-1 1");
    assertThat(network.unchecked)
        .extracting(Unchecked::check, Unchecked::rows)
        .containsExactly(tuple(Check.DRY_GAUGE, 2L), tuple(Check.WET_GAUGE, 2L));
  }

  @ParameterizedTest
  @CsvSource({"60, 9, true", "60, 10, false", "5, 60, true", "5, 80, false"})
  void a_record_too_short_to_freeze_is_not_checked(int minutes, int reports, boolean omitted) {
    var network = alone(1);
    for (int i = 0; i < reports; i++) {
      network.put(0, TEMPERATURE, i * minutes * HOUR / 60, 10 + i % 2);
    }
    network.check();
    assertThat(network.unchecked.stream().anyMatch(one -> one.check() == Check.PERSISTENCE))
        .isEqualTo(omitted);
  }

  @Test
  void a_series_that_alternates_between_units_stays_in_time_order() {
    var network = alone(1);
    Column fahrenheit = Column.decimal("air_temperature", 0, "[degF]");
    for (int hour = 0; hour < 20; hour++) {
      double value = hour == 10 ? 30 : hour;
      network.put(
          0,
          hour % 2 == 0 ? TEMPERATURE : fahrenheit,
          hour * HOUR,
          hour % 2 == 0 ? value : value * 1.8 + 32);
    }
    assertThat(spans(network.check()))
        .containsExactlyInAnyOrder("S0 step 9-10 2", "S0 spike 10-10 1", "S0 step 10-11 2");
  }

  @Test
  void the_index_returns_the_nearest_sites_also_across_the_date_line() {
    var random = new Random(1);
    List<CheckedSite> sites =
        IntStream.range(0, 300)
            .mapToObj(i ->
                new CheckedSite(
                    key(i),
                    TimeRange.ALL,
                    TimeRange.ALL,
                    60 + 10 * random.nextDouble(),
                    (350 + 20 * random.nextDouble()) % 360 - 180,
                    0,
                    Set.of(),
                    24))
            .toList();
    var index = new NearestSites<>(sites.stream(), site -> site);
    for (CheckedSite centre : sites) {
      assertThat(index.near(centre, 5, 1_000))
          .isEqualTo(
              sites.stream()
                  .sorted(Comparator.comparingDouble(centre::kilometresTo))
                  .skip(1)
                  .limit(5)
                  .toList());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "-6, 18, , false",
    "-6, 0, , true",
    "6, 18, , true",
    "-6, 18, 25, false",
    "-6, 18, 0, true",
    "6, 0, -25, false",
    "6, 0, 25, true",
    "-11, 18, 30, false",
    "-25, 18, 30, true"
  })
  void a_departure_is_weather_if_rain_or_humidity_confirms_it(
      int kelvins, int rain, Integer humidity, boolean fails) {
    var network = Network.withTemperatures(10, 10);
    network.shift(6, 100, 101, kelvins);
    network.put(6, HOURLY_RAIN, 100 * HOUR, rain);
    for (int hour = 0; hour < 240 && humidity != null; hour++) {
      network.put(6, HUMIDITY, hour * HOUR, 60 + (hour == 100 ? humidity : hour % 2));
    }
    assertThat(network.check().isEmpty()).isEqualTo(!fails);
  }

  @ParameterizedTest
  @CsvSource({
    "precipitation_gauge_total, mm, 40, 48, false",
    "precipitation_gauge_total, mm, 40, 40, true",
    "precipitation_since_0000_utc, mm, 40, 0, true",
    "wind_speed_of_gust, m/s, 4, 16, false",
    "wind_speed_of_gust, m/s, 15, 16, true"
  })
  void a_rising_counter_or_a_squall_shows_a_shower(
      String variable, String unit, int before, int after, boolean fails) {
    var network = alone(1);
    for (int hour = 0; hour < 8; hour++) {
      network.put(0, TEMPERATURE, hour * HOUR, hour == 4 ? 21 : 30);
      network.put(0, Column.decimal(variable, 0, unit), hour * HOUR, hour < 4 ? before : after);
    }
    assertThat(network.check()).hasSize(fails ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"10, 0", "0, -3", "10, 3"})
  void cold_air_below_a_hill_is_neither_an_offset_nor_hides_one(int cooling, int error) {
    var network = new Network();
    for (int station = 0; station < 6; station++) {
      int metres = station == 0 ? 1_000 : 0;
      network.place(station, metres, 40);
      for (int hour = 0; hour < 960; hour++) {
        int spell = hour >= 480 && hour < 648 ? 1 : 0;
        double plain = 15 + 3 * Math.sin(hour * Math.PI / 12) - cooling * spell;
        double pressure =
            (1_013 + Math.sin(hour / 3.0))
                * Math.exp(-9.81 * metres / 287 / (273.15 + plain - 0.00325 * metres));
        network.put(station, TEMPERATURE, hour * HOUR, plain - 0.0065 * metres);
        network.put(station, PRESSURE, hour * HOUR, pressure + (station == 0 ? error * spell : 0));
      }
    }
    assertThat(spans(network.check()))
        .isEqualTo(error == 0 ? List.of() : List.of("S0 offset 480-647 168"));
  }

  private static Network withExtremes() {
    var network = alone(1);
    for (int hour = 0; hour < 12; hour++) {
      network.put(0, TEMPERATURE, hour * HOUR, hour);
      network.put(0, MAXIMUM, hour * HOUR, hour + 0.5);
      network.put(0, MINIMUM, hour * HOUR, hour - 1.5);
    }
    return network;
  }

  @Test
  void an_extreme_far_beyond_the_samples_of_its_interval_is_a_spike() {
    var network = withExtremes();
    network.put(0, MAXIMUM, 3 * HOUR, 13);
    network.put(0, MINIMUM, 11 * HOUR, 0);
    network.put(0, MINIMUM.withInterval(10 * 3_600), 10 * HOUR, -1);
    assertThat(spans(network.check())).containsExactly("S0 spike 3-3 1", "S0 spike 11-11 1");
  }

  @Test
  void a_wrong_sample_is_flagged_in_the_extremes_that_contain_it() {
    var network = withExtremes();
    network.put(0, TEMPERATURE, 5 * HOUR, 14);
    network.put(0, MAXIMUM, 5 * HOUR, 14);
    network.put(0, MAXIMUM, 6 * HOUR, 14);
    network.put(0, MAXIMUM.withInterval(10 * 3_600), 10 * HOUR, 14);
    new CheckSuite(network, network.sites, List.of())
        .run(any -> true, Set.of("air_temperature"), TimeRange.ALL, network);
    assertThat(spans(network.findings))
        .containsExactlyInAnyOrder("S0 spike 5-5 1", "S0 spike 5-6 2", "S0 spike 10-10 1");
    network.findings.forEach(one -> network.flag(one.flag(Grade.BAD)));
    assertThat(network.check()).isEmpty();
  }

  @Test
  void hourly_extremes_without_samples_are_checked_like_samples() {
    var network = new Network();
    network.sites.add(
        new CheckedSite(
            key(0),
            TimeRange.ALL,
            new TimeRange(at(0), at(9)),
            45,
            10,
            0,
            Set.of(MAXIMUM.variable()),
            24));
    for (int hour = 0; hour < 9; hour++) {
      network.put(0, MAXIMUM, hour * HOUR, hour);
    }
    network.put(0, MAXIMUM, 4 * HOUR, 12.8);
    network.put(0, HOURLY_RAIN, 4 * HOUR, 5); // does not explain heat
    assertThat(spans(network.check())).containsExactly("S0 spike 4-4 1");
  }

  @ParameterizedTest
  @CsvSource({
    "integral_wrt_time_of_surface_downwelling_shortwave_flux_in_air, MJ/m2, 22, 220",
    "duration_of_sunshine, s, 30000, 99000",
    "water_temperature, Cel, 12, 99"
  })
  void every_variable_with_a_range_is_checked(String id, String unit, int sound, int wrong) {
    var network = alone(2);
    network.put(0, Column.decimal(id, 86_400, unit), 0, sound);
    network.put(0, Column.decimal(id, 86_400, unit), 24 * HOUR, wrong);
    assertThat(spans(network.check())).containsExactly("S0 range 24-24 1");
  }

  @ParameterizedTest
  @CsvSource({
    "1, 700, 0, SUSPECT",
    "1, 200, 0, ",
    "5, 90, 0, SUSPECT",
    "5, 400, 200, ",
    "5, 1060, 900, SUSPECT"
  })
  void extreme_rain_is_reported_on_an_incomplete_day(
      int stations, int own, int others, Grade grade) {
    var network = new Network();
    for (int i = 0; i < stations; i++) {
      network.place(i, 0, 1);
      network.totals.add(
          new Observations.DailyTotal(
              key(i), Day.of(at(0)), i == 0 ? own : others, i == 0 ? 0.2 : 1, null));
    }
    assertThat(network.check(key(0)::equals, TimeRange.ALL))
        .extracting(CheckSuiteTest::grade)
        .isEqualTo(grade == null ? List.of() : List.of(grade));
  }

  @Test
  void a_gauge_that_missed_many_small_rains_is_still_blocked_after_a_gap_and_a_dry_month() {
    var network = new Network();
    for (int i = 0; i < 5; i++) {
      network.place(i, 0, 60);
      for (int day = 0; day < 60; day++) {
        network.totals.add(
            new Observations.DailyTotal(
                key(i), Day.of(at(24 * day)), i != 2 && day < 7 ? 3 : 0, day == 3 ? 0.5 : 1, null));
      }
    }
    assertThat(spans(network.check(any -> true, new TimeRange(at(59 * 24), at(60 * 24)))))
        .containsExactly("S2 dry_gauge 1416-1440 1");
  }

  @Test
  void humid_and_calm_values_are_frozen_with_their_logger_also_after_a_flag_ends() {
    var network = alone(1);
    for (int hour = 0; hour < 20; hour++) {
      double drift = Math.min(hour, 5) / 10.0;
      network.put(0, TEMPERATURE, hour * HOUR, 16 + drift);
      network.put(0, PRESSURE, hour * HOUR, 1_000 + drift);
      network.put(0, HUMIDITY, hour * HOUR, 92 + drift);
      network.put(0, Column.decimal("wind_speed", 0, "m/s"), hour * HOUR, 0);
      network.put(0, Column.decimal("wind_from_direction", 0, "deg"), hour * HOUR, 90 + drift);
    }
    assertThat(spans(network.check())).hasSize(5).containsOnly("S0 persistence 5-19 15");
    network.flag(flag(0, 5, 19, Grade.BAD));
    assertThat(spans(network.check())).hasSize(5).containsOnly("S0 persistence 19-19 1");
  }

  @Test
  void an_observer_who_reports_a_storm_on_the_next_day_has_not_missed_it() {
    var network = new Network();
    network.sites.add(
        new CheckedSite(
            key(0),
            TimeRange.ALL,
            new TimeRange(at(0), at(72)),
            45,
            10,
            0,
            Set.copyOf(Gauges.VARIABLES),
            1));
    IntStream.range(1, 5).forEach(i -> network.place(i, 0, 3));
    for (int i = 0; i < 5; i++) {
      for (int day = 0; day < 3; day++) {
        network.totals.add(
            new Observations.DailyTotal(
                key(i), Day.of(at(24 * day)), day == (i == 0 ? 2 : 1) ? 120 : 0, 1, null));
      }
    }
    assertThat(network.check()).isEmpty();
  }

  @Test
  void distant_rain_reports_a_dry_gauge_but_does_not_flag_it() {
    var network = new Network();
    for (int i : List.of(0, 50, 51, 52)) {
      network.place(i, 0, 2);
      for (int day = 0; day < 2; day++) {
        network.totals.add(
            new Observations.DailyTotal(key(i), Day.of(at(24 * day)), i == 0 ? 0 : 12, 1, null));
      }
    }
    assertThat(network.check())
        .extracting(Finding::check, Finding::wrong)
        .containsExactly(tuple(Check.DRY_GAUGE, null));
  }

  @Test
  void samples_between_full_hours_confirm_an_extreme() {
    var network = alone(1);
    for (int i = 0; i <= 6; i++) {
      network.put(0, TEMPERATURE, i * HOUR / 6, 19 - 3 * Math.abs(i - 3));
    }
    network.put(0, MAXIMUM, HOUR, 19);
    assertThat(network.check()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"6, 0", "12, 1"})
  void neither_a_noisy_gauge_nor_rain_excuses_a_jump(int kelvins, int rainPerMinute) {
    var network = alone(1);
    var gauge = Column.decimal("precipitation_gauge_total", 0, "mm");
    for (int i = 0; i < 120; i++) {
      network.put(0, TEMPERATURE, i * HOUR / 60, i < 60 ? 20 : 20 - kelvins);
      network.put(0, gauge, i * HOUR / 60, 40 + i * rainPerMinute + 0.1 * (i % 2));
    }
    assertThat(network.check()).extracting(Finding::check).containsExactly(Check.STEP);
  }

  @ParameterizedTest
  @CsvSource({"0, 0, BAD, true", "0, 1, BAD, false", "20, 0, BAD, false", "0, 0, GOOD, false"})
  void a_flagged_gauge_is_blocked_until_it_measures_rain(
      int during, int after, Grade grade, boolean blocked) {
    var network = new Network();
    for (int i = 0; i < 5; i++) {
      network.place(i, 0, 5);
      for (int day = 0; day < 5; day++) {
        int rain = i == 2 ? (day < 4 ? during : after) : day < 4 ? 20 : 0;
        network.totals.add(
            new Observations.DailyTotal(key(i), Day.of(at(24 * day)), rain, 1, null));
      }
    }
    network.put(2, HOURLY_RAIN, 99 * HOUR, 0);
    network.flag(flag(2, 0, 100, grade));
    assertThat(network.check()).isEmpty();
    network.put(2, HOURLY_RAIN, 100 * HOUR, after);
    assertThat(spans(network.check()))
        .isEqualTo(blocked ? List.of("S2 dry_gauge 100-120 1") : List.of());
    assertThat(network.findings)
        .noneMatch(one -> Reviews.isReviewed(one, network.flags, RecordHistory.NONE));
  }

  @ParameterizedTest
  @CsvSource({"1440, true", "1439, false"})
  void an_offset_outlasts_a_flag_with_any_reason(int end, boolean lasts) {
    var network = Network.withTemperatures(10, 60);
    network.shift(6, 1_000, end, 2.5);
    network.flag(flag(6, 1_000, 1_439, Grade.BAD));
    assertThat(spans(network.check()))
        .isEqualTo(lasts ? List.of("S6 offset 1439-1439 1") : List.of());
  }

  @ParameterizedTest
  @CsvSource({"-40, -40, true", "-40, 7, false", "7, 7, false"})
  void a_sensor_that_stays_at_a_flagged_jump_is_frozen(int flagged, int next, boolean frozen) {
    var network = alone(1);
    for (int hour = 0; hour <= 10; hour++) {
      network.put(0, TEMPERATURE, hour * HOUR, hour < 5 ? 6 : hour < 10 ? flagged : next);
    }
    network.flag(flag(0, 5, 10, Grade.BAD));
    assertThat(spans(network.check()))
        .isEqualTo(frozen ? List.of("S0 persistence 10-10 1") : List.of());
  }

  @ParameterizedTest
  @CsvSource({"0, 5, 100, 1", "1, 5, 14, 1", "1, 1, 100, 0", "24, 5, 48, 0", "0, 5, 25, 0"})
  void equal_amounts_are_stuck_unless_drizzle_or_a_rolling_total(
      int interval, int amount, int hours, int findings) {
    var network = alone(5);
    for (int hour = 0; hour < hours; hour++) {
      network.put(0, HOURLY_RAIN.withInterval(interval * 3_600), hour * HOUR, amount);
    }
    new CheckSuite(network, network.sites, List.of())
        .run(any -> true, Set.of(HOURLY_RAIN.variable()), TimeRange.ALL, network);
    assertThat(network.findings).hasSize(findings);
    assertThat(network.check()).hasSize(findings);
  }
}
