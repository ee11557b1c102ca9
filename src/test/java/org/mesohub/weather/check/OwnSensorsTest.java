package org.mesohub.weather.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;
import static org.mesohub.weather.check.Network.HOUR;
import static org.mesohub.weather.check.Network.TEMPERATURE;
import static org.mesohub.weather.check.Network.at;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Change.Grade;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;

/** The checks of a station without neighbours against its other sensors and its own limits. */
class OwnSensorsTest {
  private static final int DAYS = 40;
  private static final Column WIND = Column.decimal("wind_speed", 0, "m/s");
  private static final Column RAIN = Column.decimal(PlainNames.PRECIPITATION, 3_600, "mm");
  private static final Column SOIL = Column.decimal("soil_temperature", 0, "Cel");

  private final Network network = new Network();

  OwnSensorsTest() {
    network.place(0, 100, DAYS);
  }

  private void hourly(Column column, IntToDoubleFunction byHour) {
    for (int hour = 0; hour < DAYS * 24; hour++) {
      network.put(0, column, hour * HOUR, byHour.applyAsDouble(hour));
    }
  }

  private static double air(int hour) {
    return 10 + 5 * Math.sin(hour * Math.PI / 12);
  }

  private static double during(int hour, int fromDay, int toDay, double amount) {
    return hour >= fromDay * 24 && hour < toDay * 24 ? amount : 0;
  }

  private List<String> texts() {
    var context = new Event.Context(ZoneOffset.UTC, Set.of(), at(DAYS * 24 - 1), TimeRange.ALL);
    return Event.summarize(network.check(), context, any -> true).stream()
        .map(Event::text)
        .toList();
  }

  private static Grade grade(Finding finding) {
    return ((Change.Flag) finding.flag(Grade.BAD).change()).grade();
  }

  @ParameterizedTest
  @CsvSource({
    "wind_speed_of_gust, 0, 44, 2, true",
    "wind_speed_maximum, 3600, 44, 2, true",
    "wind_speed_of_gust, 0, 25, 2, false",
    "wind_speed_of_gust, 0, 44, 9, false",
    "wind_speed_maximum, 86400, 44, 2, false"
  })
  void a_gust_far_above_its_mean_is_suspect(
      String variable, int seconds, double gust, double mean, boolean found) {
    hourly(WIND.withInterval(seconds), hour -> hour == 100 ? mean : 1 + hour % 2);
    hourly(Column.decimal(variable, seconds, "m/s"), hour -> hour == 100 ? gust : 2 + hour % 2);

    assertThat(network.check())
        .extracting(Finding::check, Finding::fromMicros, Finding::value, OwnSensorsTest::grade)
        .isEqualTo(
            found ? List.of(tuple(Check.CONSISTENCY, at(100), 44.0, Grade.SUSPECT)) : List.of());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void a_drift_of_either_sensor_is_reported_but_not_flagged(int faulty) {
    hourly(TEMPERATURE.withSensor(1 - faulty), OwnSensorsTest::air);
    hourly(
        TEMPERATURE.withSensor(faulty),
        hour -> air(hour) + during(hour, 10, 30, (hour - 240) / 240.0));

    assertThat(network.check()).singleElement().matches(one -> one.flag(Grade.BAD) == null);
    assertThat(texts())
        .containsExactly(
            "Temperature, sensor 2 unlike another sensor of the station from Thu 21 Mar 2024 00:00 to Sat 30 Mar 2024 23:00 UTC (about 1.5 °C %s; either may be wrong)"
                .formatted(faulty == 1 ? "higher" : "lower"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void a_third_sensor_identifies_the_one_that_departs(int faulty) {
    for (int sensor = 0; sensor < 3; sensor++) {
      double error = sensor == faulty ? -2 : 0;
      hourly(TEMPERATURE.withSensor(sensor), hour -> air(hour) + during(hour, 20, 25, error));
    }

    assertThat(network.check())
        .singleElement()
        .satisfies(one -> {
          assertThat(one.column().sensor()).isEqualTo(faulty);
          assertThat(one.value() - one.expected()).isCloseTo(-2, within(0.05));
          assertThat(one.rows()).isEqualTo(120);
        });
  }

  @Test
  void sunshine_a_greenhouse_and_another_height_are_no_faults() {
    hourly(TEMPERATURE, OwnSensorsTest::air);
    hourly(
        TEMPERATURE.withSensor(1),
        hour -> air(hour) + during(hour, 20, 30, hour % 24 < 10 ? 3 : 0));
    hourly(TEMPERATURE.withSensor(2), hour -> air(hour) + during(hour, 5, DAYS, 4));
    hourly(TEMPERATURE.withSensor(3).withLevel("9"), hour -> air(hour) + during(hour, 20, 30, 2));

    assertThat(network.check()).isEmpty();
  }

  @Test
  void a_frozen_sensor_does_not_accuse_the_other() {
    hourly(TEMPERATURE, hour -> during(hour, 20, 25, 1) > 0 ? 4 : air(hour));
    hourly(TEMPERATURE.withSensor(1), OwnSensorsTest::air);

    assertThat(network.check()).extracting(Finding::check).containsExactly(Check.PERSISTENCE);
  }

  @Test
  void a_flag_of_either_anemometer_settles_their_difference() {
    hourly(WIND, hour -> (5 + hour % 3) * (1 - during(hour, 20, 25, 0.5)));
    hourly(WIND.withSensor(1), hour -> 5 + hour % 3);
    assertThat(network.check()).extracting(Finding::check).containsExactly(Check.OFFSET);

    var period = new TimeRange(at(20 * 24), at(25 * 24));
    network.flag(new Edit(Network.key(0), period, new Change.Flag("wind_speed#0", Grade.BAD), "x"));

    assertThat(network.check()).isEmpty();
  }

  @Test
  void a_gauge_is_blocked_from_the_rain_that_it_misses_until_it_measures_some() {
    IntToDoubleFunction rain = hour -> hour % 240 == 130 ? 6 : 0;
    hourly(RAIN, hour -> hour > 400 ? 0 : rain.applyAsDouble(hour));
    hourly(RAIN.withSensor(1), rain);

    assertThat(network.check()).singleElement().matches(one -> one.flag(Grade.BAD) == null);
    assertThat(texts())
        .containsExactly(
            "Rain gauge may be blocked since Tue 26 Mar 2024 01:00 UTC (0.0 mm, another gauge 12.0 mm; either may be wrong)");
  }

  @Test
  void snow_that_melts_a_day_later_is_no_fault() {
    hourly(RAIN, hour -> hour == 130 ? 15 : 0);
    hourly(RAIN.withSensor(1), hour -> hour == 155 ? 12 : 0);

    assertThat(network.check()).isEmpty();
  }

  @Test
  void rolling_totals_count_once() {
    for (int step = 0; step < 600; step++) {
      network.put(0, RAIN, step * HOUR / 12, step >= 100 && step < 112 ? 2 : 0);
      network.put(0, RAIN.withSensor(1), step * HOUR / 12, 0);
    }

    assertThat(network.check()).isEmpty();
  }

  private void limit(long fromMicros, Map<String, String> attributes) {
    var before = new TimeRange(TimeRange.TIME_MIN_MICROS, fromMicros);
    var after = new TimeRange(fromMicros, TimeRange.TIME_END_MICROS);
    List<Period> periods =
        List.of(
            new Period(before, Description.NONE, Map.of(), Map.of(), List.of()),
            new Period(after, Description.NONE, Map.of(), attributes, List.of()));
    network.sites.replaceAll(site ->
        new CheckedSite(
            site.station(),
            site.period(),
            site.stored(),
            45,
            10,
            100,
            site.variables(),
            24,
            RecordHistory.NONE.withOnly(periods)));
  }

  @Test
  void an_own_range_applies_by_date_month_and_sensor() {
    for (int sensor = 0; sensor < 2; sensor++) {
      hourly(SOIL.withSensor(sensor), hour -> hour % 240 == 100 ? 25 : 10);
    }
    // Hour 100 precedes the limits, 340 and 580 are in March, and 820 is in April.
    limit(
        at(200),
        Map.of(
            "check_range:soil_temperature", "nov-mar 32 to 68 F; 0 to 30 Cel",
            "check_range:soil_temperature#1", "mar 0 to 25 Cel",
            "check_range:soil_temperature#0", "unreadable"));

    assertThat(network.check())
        .extracting(Finding::column, Finding::fromMicros, OwnSensorsTest::grade)
        .containsExactly(tuple(SOIL, at(340), Grade.SUSPECT), tuple(SOIL, at(580), Grade.SUSPECT));
    assertThat(texts().getFirst())
        .isEqualTo("Soil temperature outside its limits on Fri 15 Mar 2024 04:00 UTC (25.0 °C)");
  }

  @Test
  void an_own_range_does_not_make_a_value_possible() {
    hourly(SOIL, hour -> hour == 100 ? 500 : 10);
    limit(at(0), Map.of("check_range:soil_temperature", "0 to 999 Cel"));

    assertThat(network.check()).extracting(OwnSensorsTest::grade).containsExactly(Grade.BAD);
  }

  @ParameterizedTest
  @CsvSource({
    "3 Cel in 1h, 3, false",
    "3 Cel in 1h, 3.1, true",
    "5.4 F in 2h, 3, false",
    "5.4 F in 2h, 3.1, true",
    "2 K in 15min, 4, false",
    "2 K in 15min, 4.1, true",
    "20 K in 1h, 18, false",
    "apr 20 K in 1h, 18, true"
  })
  void an_own_step_replaces_the_usual_one(String text, double change, boolean found) {
    hourly(TEMPERATURE, hour -> 5 + hour % 2 / 10.0 + (hour > 100 ? change - 0.1 : 0));
    limit(at(0), Map.of("check_step:air_temperature", text));

    assertThat(network.check().stream().filter(one -> one.check() == Check.STEP))
        .hasSize(found ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({
    "check_range:warmth, 0 to 1 Cel, no variable that has checks",
    "check_range:air_temperature, 0..1, write it as '0 to 40 Cel; jun-aug 5 to 45 Cel'",
    "check_range:air_temperature, 0 to 1, needs a unit",
    "check_range:air_temperature, 0 to 1 mm, needs a unit",
    "check_range:air_temperature, 1 to 0 Cel, lower limit first",
    "check_range:air_temperature, mai 0 to 1 Cel, is no month",
    "check_step:air_temperature, 0 Cel in 5min, is no step",
    "check_step:air_temperature, 3 Cel in time, is no step",
    "check_step:wind_from_direction, 90 deg in 5min, no step limit"
  })
  void a_limit_that_cannot_be_read_says_why(String name, String text, String problem) {
    assertThat(OwnLimit.problems(Map.of(name, text, "owner", "0..1")))
        .singleElement()
        .asString()
        .contains(name, problem);
  }
}
