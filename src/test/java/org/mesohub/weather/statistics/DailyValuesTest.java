package org.mesohub.weather.statistics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.weather.statistics.time.Micros;

/** Daily tables, daily extremes, weights in time, and the period in progress. */
class DailyValuesTest {
  private static final String MAXIMUM = "air_temperature_maximum[Cel]";
  private static final String MINIMUM = "air_temperature_minimum[Cel]";
  private static final String SAMPLE = "air_temperature[Cel]";
  private static final String RAIN = "lwe_thickness_of_precipitation_amount[mm]";
  private static final long MARCH = Observations.micros("2020-03-01");

  private final Observations data = new Observations();

  @Test
  void anExtremeCountsWithoutTheOther() {
    data.add(MINIMUM, "1T00:00=-9 2T00:00=2").add(MAXIMUM, "2T00:00=10 3T00:00=30");
    assertThat(data.lines("var=daily_temperature&stat=min,max,mean,mean_min,mean_max&every=all"))
        .containsExactly("all [-9.0, 30.0, 6.0, -3.5, 20.0] 0.6667");
    assertThat(data.lines("var=daily_temperature&stat=min,max&from=2020-03-03"))
        .containsExactly("2020-03-03 [NaN, 30.0] 0.5");
    assertThat(data.run("var=daily_temperature&stat=max&normals=1&min-coverage=0.1"))
        .map(row -> row.period() + " " + row.values()[3])
        .containsExactly("03-01 NaN", "03-02 10.0", "03-03 30.0");
  }

  @ParameterizedTest
  @CsvSource({"0,America/Denver", "0,Pacific/Auckland", "9,UTC", "-7,UTC", "13,Pacific/Honolulu"})
  void aDailyTableKeepsItsDatesInAnyZone(int putOffsetHours, String zone) {
    for (int day = 1; day <= 3; day++) {
      long time = MARCH + (day - 1) * Micros.DAY - putOffsetHours * Micros.HOUR;
      for (String label : new String[] {MAXIMUM, SAMPLE, RAIN}) {
        data.add(Observations.STATION, time, label, "" + day);
      }
      if (putOffsetHours != 0) {
        data.add(Observations.STATION, time, "table_date[]!text", "2020-03-0" + day);
      }
    }
    for (String what :
        new String[] {
          "air_temperature_maximum&stat=mean_max",
          "air_temperature&stat=gdd&base=0C",
          "precipitation&stat=sum"
        }) {
      assertThat(data.lines("var=" + what + "&from=2020-03-02&to=2020-03-04&zone=" + zone))
          .as(what)
          .containsExactly("2020-03-02 [2.0] 1.0", "2020-03-03 [3.0] 1.0");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"2T00:00=5", "2T00:00=5 2T01:00=5"})
  void samplesAtMidnightAreNoDailyTable(String reports) {
    assertThat(data.add(SAMPLE, reports).run("var=air_temperature&zone=America/Denver"))
        .map(StatisticsRow::period)
        .containsExactly("2020-03-01");
  }

  @Test
  void oneReadingADayGivesNoDailyExtremes() {
    data.add(SAMPLE, "1T06:00=15 2T06:00=17 3T06:00=16");
    assertThat(data.lines("var=air_temperature&stat=mean,mean_min,mean_max,gdd&every=all"))
        .containsExactly("all [16.0, NaN, NaN, NaN] 1.0");
    assertThatThrownBy(() -> data.run("var=air_temperature&stat=gdd&base=32"))
        .hasMessageContaining("add its unit");
  }

  @Test
  void theTimeWeightedMeanDoesNotFavourFrequentReports() {
    IntStream.range(0, 24 * 12)
        .filter(step -> step >= 144 || step % 12 == 0)
        .forEach(step ->
            data.add(
                Observations.STATION,
                MARCH + step * 5 * Micros.MINUTE,
                SAMPLE,
                step < 144 ? "10" : "20"));
    assertThat(data.run("var=air_temperature&stat=mean,time_weighted_mean").get(0).values())
        .containsExactly(19.230769, 15);
  }

  @Test
  void aValueDoesNotHoldThroughAnOutage() {
    data.add(SAMPLE, "1T00:00=0 1T01:00=0 1T02:00=10 1T22:00=0 1T23:00=0");
    assertThat(data.run("var=air_temperature&stat=time_weighted_mean").get(0).values())
        .containsExactly(2);
  }

  @ParameterizedTest
  @CsvSource({"air_temperature,0.5417", "precipitation,0.5"})
  void theFutureIsNotMissing(String variable, double coverageOfTheWholeDay) {
    for (int hour = 0; hour <= 12; hour++) {
      data.add(Observations.STATION, MARCH + hour * Micros.HOUR, SAMPLE, "1");
      data.add(Observations.STATION, MARCH + hour * Micros.HOUR, RAIN + "/3600s", "1");
    }
    String query = "var=" + variable + "&from=2020-03-01";
    data.nowMicros = MARCH + 12 * Micros.HOUR + 50 * Micros.MINUTE;
    assertThat(data.run(query).get(0).coverage()).isEqualTo(1);
    assertThat(data.run(query + "&every=month").get(0).coverage()).isEqualTo(1);
    assertThat(data.run(query + "&every=month&normals=1").get(0).coverage()).isZero();
    data.nowMicros = MARCH + 20 * Micros.HOUR;
    assertThat(data.run(query).get(0).coverage()).isBetween(0.6, 0.65);
    data.nowMicros = MARCH + 2 * Micros.DAY;
    assertThat(data.run(query).get(0).coverage()).isEqualTo(coverageOfTheWholeDay);
  }
}
