package org.mesohub.weather.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.observation.Column;
import org.mesohub.weather.statistics.time.Micros;

class DailySummaryTest {
  private static final String SAMPLE = "air_temperature[Cel]";
  private static final String HIGH = "air_temperature_maximum[Cel]/";
  private static final String LOW = "air_temperature_minimum[Cel]/";
  private static final String RAIN = "lwe_thickness_of_precipitation_amount[mm]/3600s";
  private static final String SECOND = "&every=day&from=2020-03-02&to=2020-03-03";
  private static final String MARCH = "&every=month&from=2020-03&to=2020-04";

  private final Observations data = new Observations();

  DailySummaryTest() {
    data.nowMicros = Observations.micros("2030-01-01");
  }

  /** The hours of March 2020; a null value leaves its hour out. */
  private void hours(String label, IntFunction<Object> value) {
    long start = Observations.micros("2020-03-01") + (label.endsWith("/3600s") ? Micros.HOUR : 0);
    for (int hour = 0; hour < 31 * 24; hour++) {
      if (value.apply(hour) != null) {
        data.add(
            Observations.STATION, start + hour * Micros.HOUR, label, value.apply(hour).toString());
      }
    }
  }

  private StatisticsRow row(String query) {
    List<StatisticsRow> rows = data.run(query);
    assertThat(rows).hasSize(1);
    return rows.get(0);
  }

  @Test
  void aStormWithAGapCountsInTotalsButNotInMeans() {
    hours(
        RAIN,
        hour ->
            hour == 40 || hour == 41 ? null : hour == 30 ? 120 : hour == 0 || hour == 50 ? 5 : 0);
    StatisticsRow month = row("index=RR,Rx1day,Rx5day,R20mm,CWD,SDII,count(RR)" + MARCH);
    assertThat(month.values()).containsExactly(130, 120, 130, 1, 3, 5, 30);
    assertThat(month.basis()).contains("incomplete_RR");
    assertThat(row("index=SDII" + MARCH).basis()).doesNotContain("incomplete");
    assertThat(row("index=RR,count(RR<1)" + SECOND).values()).containsExactly(120, 0);
    assertThat(data.lines("index=RR&accumulate&every=day&from=2020-03-01&to=2020-03-03"))
        .containsExactly("2020-03-01 [5.0] 1.0", "2020-03-02 [125.0] 0.5");
    assertThat(row("index=Rx5day&every=day&from=2020-03-05&to=2020-03-06").basis())
        .contains("incomplete_RR");
  }

  @Test
  void daysWithGapsGiveATotalButNoDrySpell() {
    hours(RAIN, hour -> hour % 24 == 7 || hour % 24 == 8 ? null : hour == 99 ? 25 : 0);
    assertThat(row("index=RR,R20mm,CDD,min(RR)" + MARCH).values())
        .containsExactly(25, 1, Double.NaN, Double.NaN);
    assertThat(row("index=R20mm,count(RR<1)" + SECOND).values())
        .containsExactly(Double.NaN, Double.NaN);
  }

  @Test
  void aColdNightWithoutItsDayIsAFrostDayButNoIceDay() {
    hours(SAMPLE, hour -> hour / 24 != 1 ? "5" : hour < 30 ? "-4" : null);
    assertThat(row("index=FD,TNn,ID,TXn,TNm,HDD10C" + MARCH).values())
        .containsExactly(1, -4, 0, 5, 5, 150);
    assertThat(row("var=daily_temperature&stat=min,mean,mean_max" + MARCH).values())
        .containsExactly(-4, 5, 5);
    StatisticsRow heating = row("var=air_temperature&stat=hdd&base=10" + MARCH);
    assertThat(heating.values()).containsExactly(150);
    assertThat(heating.basis()).isEqualTo("incomplete");
    assertThat(row("var=air_temperature&stat=hdd&base=10&min-coverage=0" + MARCH).values())
        .containsExactly(164);
  }

  @Test
  void runsOfRowsGiveTheDaysOfSingleRows() {
    var random = new Random(1);
    var data = new Observations();
    var columns =
        List.of(
            Column.decimal("air_temperature", 0, "Cel"),
            Column.decimal("air_temperature_maximum", 3_600, "Cel"),
            Column.decimal("air_temperature_minimum", 0, "Cel"),
            Column.decimal("wind_speed", 600, "m/s"),
            Column.decimal("wind_speed_of_gust", 0, "m/s"));
    long time = Observations.micros("2020-02-20T00:00:00Z");
    for (int row = 0, minutes = 60; row < 2_000; row++) {
      minutes = random.nextInt(50) == 0 ? List.of(10, 30, 60, 180).get(random.nextInt(4)) : minutes;
      long step = minutes * 60_000_000L;
      time += step - time % step;
      for (Column column : columns) {
        if (random.nextInt(30) > 0) {
          data.rows.add(
              new Observations.Row(
                  Observations.STATION, time, Map.of(column, "" + random.nextInt(400) / 10.0)));
        }
      }
    }
    for (String zone : List.of("UTC", "America/Denver", "Asia/Kolkata")) {
      String query =
          "var=daily_temperature,wind_speed.mean,wind_speed_of_gust.max&stat=min,max,mean,max_time&min-coverage=0&zone="
              + zone;
      data.batchRows = 1;
      List<String> single = data.lines(query);
      data.batchRows = 500;
      assertThat(data.lines(query)).hasSizeGreaterThan(100).isEqualTo(single);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 6})
  void extremesOfTwelveHoursCompleteADay(int step) {
    hours(SAMPLE, hour -> hour % step == 0 ? 10 : null);
    data.add(LOW + "43200s", "2T06:00=-0.9 3T06:00=-7")
        .add(HIGH + "43200s", "1T18:00=30 2T18:00=25.6");
    assertThat(data.lines("index=TX,TN,FD,SU" + SECOND))
        .containsExactly("2020-03-02 [25.6, -0.9, 1.0, 1.0] 1.0");
    assertThat(row("var=air_temperature&stat=max,gdd" + SECOND).values())
        .containsExactly(25.6, 2.35);
  }

  @Test
  void aMorningReadingHasTodaysMinimumAndYesterdaysMaximum() {
    data.add(LOW + "86400s", "1T23:00=-3.1 2T23:00=5")
        .add(HIGH + "86400s", "1T23:00=20 2T23:00=15");
    assertThat(row("index=TN,TX&zone=Australia/Brisbane" + SECOND).values())
        .containsExactly(-3.1, 15);
  }

  @ParameterizedTest
  @CsvSource({
    "3T06:53,&zone=UTC,false",
    "3T06:53,&zone=America/Denver,true",
    "3T07:00,'',false",
    "2T23:59,&zone=Asia/Tokyo,false"
  })
  void aSummaryKeepsItsDateButDisplacesSamplesOnlyOnItsOwnDay(
      String time, String zone, boolean fits) {
    String query = "var=daily_temperature&stat=min,max" + zone + SECOND;
    data.add(LOW + "86400s", time + "=1").add(HIGH + "86400s", time + "=9");
    assertThat(row(query).values()).containsExactly(1, 9);
    hours(SAMPLE, hour -> 30);
    assertThat(row(query).values()).containsExactly(fits ? 1 : 30, fits ? 9 : 30);
  }

  @Test
  void anExtremeAcrossMidnightGoesToTheSideOfTheNearestSample() {
    data.add(HIGH + "43200s", "2T06:00=21 3T06:00=31");
    assertThat(data.run("var=air_temperature.max")).isEmpty();
    hours(SAMPLE, hour -> hour == 18 ? 20 : hour == 53 ? 30 : 10);
    assertThat(data.run("index=TX&every=day&to=2020-03-04"))
        .map(row -> row.values()[0])
        .containsExactly(21.0, 10.0, 31.0);
  }

  @Test
  void sparseGustsGiveThoseOfTheirDayAndMonth() {
    hours("wind_speed[m/s]", hour -> 3);
    data.add("wind_speed_of_gust[m/s]", "3T00:00=19 9T12:00=11");
    assertThat(data.lines("index=wind_speed_of_gust.max&zone=America/Denver" + SECOND))
        .containsExactly("2020-03-02 [19.0] 1.0");
    assertThat(
            row("index=max(wind_speed_of_gust.max),count(wind_speed_of_gust.max>15)" + MARCH)
                .values())
        .containsExactly(19, 1);
  }

  @ParameterizedTest
  @CsvSource({
    "1,UTC",
    "2,America/Denver",
    "3,Asia/Kathmandu",
    "4,Europe/Berlin",
    "5,Pacific/Auckland"
  })
  void aDayMatchesTheOracleWhateverTheRequest(int seed, ZoneId zone) {
    var random = new Random(seed);
    var lows = new TreeMap<LocalDate, Double>();
    var highs = new TreeMap<LocalDate, Double>();
    ZonedDateTime clock = LocalDate.of(2020, 3, 1).atStartOfDay(zone);
    for (; clock.getDayOfYear() < 100; clock = clock.plusHours(1)) {
      long time = clock.toEpochSecond() * Micros.SECOND;
      LocalDate date = clock.toLocalDate();
      double value = random.nextInt(200) / 10.0;
      if (clock.getHour() % 12 < 2 || random.nextInt(9) > date.getDayOfMonth() % 4) {
        data.add(Observations.STATION, time, SAMPLE, "" + value);
        lows.merge(date, value, Math::min);
        highs.merge(date, value, Math::max);
      }
      if (clock.getHour() == 8 && random.nextBoolean()) {
        double low = random.nextInt(9) - 5;
        data.add(
            Observations.STATION,
            time,
            LOW + List.of(43_200, 54_000, 64_800).get(random.nextInt(3)) + "s",
            "" + low);
        lows.merge(date, low, Math::min);
      }
      if (clock.getHour() == 20 && random.nextBoolean()) {
        double high = random.nextInt(9) + 16;
        data.add(
            Observations.STATION,
            time,
            HIGH + List.of(3_600, 21_600, 43_200).get(random.nextInt(3)) + "s",
            "" + high);
        highs.merge(date, high, Math::max);
      }
    }
    String query = "var=daily_temperature&stat=min,max,mean&zone=" + zone;
    List<String> whole = data.lines(query);
    List<StatisticsRow> indices = data.run("index=TN,TX,TM&every=day&zone=" + zone);
    assertThat(whole).hasSize(lows.size());
    int day = 0;
    for (LocalDate date : lows.keySet()) {
      data.batchRows = 1 + random.nextInt(99);
      data.bufferBytes = 1 << random.nextInt(12);
      String single = query + "&from=" + date + "&to=" + date.plusDays(1);
      assertThat(row(single).values())
          .startsWith(lows.get(date), highs.get(date))
          .containsExactly(indices.get(day).values());
      assertThat(data.lines(single)).containsExactly(whole.get(day++));
    }
  }

  @Test
  void aMinimumOfOtherHoursYieldsToHourlySamples() {
    hours(SAMPLE, hour -> "5");
    long morning = LocalDate.of(2020, 3, 10).toEpochDay() * Micros.DAY + 8 * Micros.HOUR;
    data.add(Observations.STATION, morning, LOW + "86400s", "-5");
    assertThat(row("var=daily_temperature&stat=min" + MARCH).values()).containsExactly(5);
  }

  @Test
  void sixHourlySamplesGiveMarkedDegreeDays() {
    hours(SAMPLE, hour -> hour % 6 != 0 ? null : hour % 24 == 12 ? "20" : "4");
    for (String query :
        List.of("var=air_temperature&stat=hdd,gdd&base=14&cap=30", "index=HDD14C,GDD14C-30C")) {
      assertThat(data.lines(query + MARCH)).containsExactly("2020-03 [62.0, 93.0] 1.0");
      assertThat(row(query + MARCH).basis()).contains("sparse_samples");
    }
  }

  @Test
  void degreeDaysThatLackADayAreMarked() {
    hours(SAMPLE, hour -> hour / 24 == 9 ? null : "5");
    for (String variable : List.of("air_temperature", "daily_temperature")) {
      String query = "var=" + variable + "&stat=hdd&base=10" + MARCH;
      assertThat(data.lines(query)).containsExactly("2020-03 [150.0] 0.9677");
      assertThat(row(query).basis()).contains("incomplete");
    }
  }

  @Test
  void runningMaximaDoNotCarryYesterdaysHeat() {
    data.add(HIGH + "86400s", "2T06:00=30 2T12:00=12 2T18:00=12 3T00:00=14");
    assertThat(row("index=TX&zone=Asia/Shanghai" + SECOND).values()).containsExactly(12);
  }

  @Test
  void aMinimumReadAtAnyMinuteOfTheMorningHasThatDate() {
    data.add(LOW + "86400s", "2T07:10=-3 3T08:55=5");
    assertThat(row("index=TN&zone=UTC" + SECOND).values()).containsExactly(-3);
  }

  @Test
  void aRareExtremeWithoutAPeriodCountsOnlyAtTheEndOfADay() {
    hours(SAMPLE, hour -> -6);
    data.add("air_temperature_maximum[Cel]", "2T06:00=1.7 2T12:00=1.7 3T06:00=-5");
    assertThat(row("index=TX&zone=-06:00" + SECOND).values()).containsExactly(-5);
  }

  @Test
  void anExtremeWithoutAPeriodInEveryRowCounts() {
    hours(SAMPLE, hour -> 5);
    hours("air_temperature_maximum[Cel]", hour -> hour == 36 ? 9 : 6);
    assertThat(row("index=TX" + SECOND).values()).containsExactly(9);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-06:00", "-05:00"})
  void aSummaryPrevailsOverOtherExtremesOfItsDay(String zone) {
    data.add(HIGH + "86400s", "3T05:53=20 3T05:59=19.4 3T06:00=21");
    assertThat(row("index=TX&zone=" + zone + SECOND).values()).containsExactly(19.4);
  }

  @ParameterizedTest
  @CsvSource({"1,11", "24,4"})
  void aGustAtMidnightEndsItsDayExceptInADailyTable(int step, double gust) {
    hours(
        "wind_speed_of_gust[m/s]", hour -> (hour - 3) % step != 0 ? null : hour == 51 ? "11" : "4");
    assertThat(row("index=wind_speed_of_gust.max&zone=-03:00" + SECOND).values())
        .containsExactly(gust);
  }

  @Test
  void runningMinimaDoNotTakeTheNextNightsCold() {
    data.add(LOW + "86400s", "2T00:00=9.1 2T06:00=9.1 2T12:00=9.1 2T18:00=7.6");
    assertThat(row("index=TN&zone=Asia/Shanghai" + SECOND).values()).containsExactly(9.1);
  }

  @ParameterizedTest
  @CsvSource({"36,7,9", "0,11,11"})
  void successiveHeightsShareADayButSimultaneousOnesDoNot(int start, double low, double mean) {
    hours(SAMPLE + "@1.5", hour -> hour < 36 ? 7 : null);
    hours(SAMPLE + "@2", hour -> hour >= start ? 11 : null);
    assertThat(row("index=TN,TM,air_temperature.mean" + SECOND).values())
        .containsExactly(low, mean, mean);
  }
}
