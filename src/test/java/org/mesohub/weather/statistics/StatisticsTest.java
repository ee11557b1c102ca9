package org.mesohub.weather.statistics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.storage.scan.InvalidQueryException;

class StatisticsTest {
  private final Observations data = new Observations();

  private void regular(String from, String to, int minutes, String value) {
    for (long time = Observations.micros(from);
        time < Observations.micros(to);
        time += minutes * 60_000_000L) {
      data.add(Observations.STATION, time, "TMPF", value);
    }
  }

  @Test
  void daysAndHoursFollowClockChanges() {
    regular("2020-03-01", "2020-11-05", 60, "50");
    String query = "var=TMPF&stat=count&zone=America/Denver";
    assertThat(data.lines(query)).contains("2020-03-08 [23.0] 1.0", "2020-11-01 [25.0] 1.0");
    assertThat(data.lines(query + "&every=hour"))
        .containsSequence("2020-11-01T01:00-06:00 [1.0] 1.0", "2020-11-01T01:00-07:00 [1.0] 1.0");
    assertThat(data.lines(query + "&every=6h"))
        .containsSequence("2020-03-08T00:00-07:00 [5.0] 1.0", "2020-03-08T06:00-06:00 [6.0] 1.0");
    assertThat(data.lines(query + "&every=season")).contains("2020-JJA [2208.0] 1.0");
    assertThat(data.run(query + "&every=year&from=2019-10&from-start"))
        .map(StatisticsRow::period)
        .containsExactly("2019-10", "2020-10");
    for (String start : List.of("01:30", "02:30")) {
      assertThat(
              data.run(query + "&day-starts=" + start).stream()
                  .mapToDouble(row -> row.values()[0])
                  .sum())
          .isEqualTo(data.rows.size());
    }
  }

  @Test
  void coverageShowsGapsAndIgnoresSpecialReports() {
    regular("2020-03-01", "2020-03-02T06:00Z", 60, "50");
    regular("2020-03-04", "2020-03-05", 60, "50");
    data.add("TMPF", "1T05:10=50 2T01:10=50 2T01:37=50");
    String query = "var=TMPF&stat=count,max";
    assertThat(data.lines(query + "&min-coverage=26%25"))
        .containsExactly("2020-03-01 [25.0, 50.0] 1.0", "2020-03-04 [24.0, 50.0] 1.0");
    assertThat(data.lines(query + "&empty&min-coverage=0.5&from=2020-03-02&to=2020-03-06"))
        .containsExactly(
            "2020-03-02 [8.0, NaN] 0.25",
            "2020-03-03 [0.0, NaN] 0.0",
            "2020-03-04 [24.0, 50.0] 1.0",
            "2020-03-05 [0.0, NaN] 0.0");
    assertThat(data.lines(query + "&cadence=30min")).contains("2020-03-04 [24.0, 50.0] 0.5");
    regular("2020-03-05", "2020-03-06", 5, "50");
    assertThat(data.lines(query))
        .contains("2020-03-04 [24.0, 50.0] 1.0", "2020-03-05 [288.0, 50.0] 1.0");
  }

  @Test
  void stationsHaveTheirOwnZonesAndSilentOnesAreListed() {
    data.add("TMPF", "2T03:00=50");
    data.stations.add(
        new StationFacts(
            Observations.STATION,
            "America/Denver",
            -111,
            0,
            0,
            List.of("air_temperature"),
            false,
            Collections.emptyNavigableMap(),
            GaugeRecord.NONE));
    data.stations.add(
        new StationFacts(
            new StationKey("n", "T"),
            "",
            139,
            0,
            0,
            List.of("air_temperature"),
            false,
            Collections.emptyNavigableMap(),
            GaugeRecord.NONE));
    String query = "var=TMPF&stat=count&from=2020-03-01&to=2020-03-02&empty&zone=station";
    assertThat(data.run(query + ",solar"))
        .map(row -> row.zone() + " " + row.values()[0])
        .containsExactly("America/Denver 1.0", "UTC+09:00 0.0");
    assertThat(data.run(query))
        .map(StatisticsRow::zone)
        .containsExactly("America/Denver", "UTC+09:00");
  }

  @Test
  void unitsAreMixedButIntervalsAreNot() {
    data.add("TMPF", "1T01:00=32")
        .add("air_temperature[Cel]", "1T02:00=10")
        .add("air_temperature[Cel]/3600s", "2T00:00=7");
    assertThat(data.run("var=air_temperature&stat=mean"))
        .map(row -> row.period() + " " + row.variable() + " " + row.values()[0] + row.unit())
        .containsExactly(
            "2020-03-01 air_temperature 41.0[degF]", "2020-03-01 air_temperature_1h 7.0Cel");
  }

  @Test
  void dailySummariesKeepTheirDateInSummer() {
    data.add("air_temperature_maximum[[degF]]/86400s", "21T05:59=96")
        .add("air_temperature_minimum[[degF]]/86400s", "21T05:59=40");
    String query =
        "var=daily_temperature&zone=America/Chicago&from=2020-03-20&to=2020-03-21&stat=mean,cdd,gdd";
    assertThat(data.lines(query)).containsExactly("2020-03-20 [68.0, 3.0, 18.0] 1.0");
    assertThat(data.lines(query + "&cap=80F")).containsExactly("2020-03-20 [68.0, 3.0, 15.0] 1.0");
  }

  @Test
  void normalsSkipThinYearsAndRecordsDoNot() {
    regular("2001-07-04", "2001-07-05", 60, "70");
    regular("2002-07-04", "2002-07-05", 30, "80");
    regular("2003-07-04", "2003-07-04T01:00Z", 60, "99");
    List<StatisticsRow> rows = data.run("var=TMPF&stat=mean&normals&from=2001&to=2005");
    assertThat(rows).map(row -> row.period() + " " + row.coverage()).containsExactly("07-04 0.5");
    assertThat(rows.get(0).values())
        .containsExactly(
            75, 70, Observations.micros("2001-07-04"), 99, Observations.micros("2003-07-04"), 2);
  }

  @ParameterizedTest
  @CsvSource({
    "TMPF, 05:00, 05:00, 05:00",
    "TMPF, 01:00 07:00 08:00 09:00 23:00, 07:00, 09:00",
    "TMPF, 01:00 02:00 03:00 07:00 08:00 09:00, 01:00, 03:00",
    "TMPF, 01:00 02:00 03:00 07:00 08:05 09:00 10:00, 07:00, 10:00",
    "precipitation, 01:00 02:00 07:00 08:00 09:00 11:00, 06:00, 09:00"
  })
  void theLongestRunExcludesStrayReports(String variable, String times, String start, String end) {
    String label =
        variable.equals("TMPF") ? variable : "lwe_thickness_of_precipitation_amount[mm]/3600s";
    data.add(label, times.replaceAll("\\S+", "1T$0=1"));

    assertThat(data.run("stat=run_start,run_end&var=" + variable).get(0).values())
        .containsExactly(
            (double) Observations.micros("2020-03-01T" + start + "Z"),
            (double) Observations.micros("2020-03-01T" + end + "Z"));
  }

  @Test
  void calmsHaveNoDirection() {
    data.add("SKNT", "1T01:00=0 1T02:00=0 1T03:00=6 2T01:00=0")
        .add("DRCT", "1T02:00=0 1T03:00=180 2T01:00=0");
    data.batchRows = 1;
    assertThat(data.lines("var=DRCT"))
        .containsExactly("2020-03-01 [180.0, 2.0, 1.0] 0.125", "2020-03-02 [NaN, 1.0, 0.0] 0.0417");
    assertThat(data.run("var=wind&stat=rose&sectors=4&speeds=6").get(0).values())
        .containsExactly(2, 0, 0, 0, 0, 0, 1, 0, 0);
  }

  @Test
  void aStationWithoutAVaneHasNoMeanVector() {
    assertThat(
            data.add("SKNT", "1T01:00=0 1T02:00=9")
                .run("var=wind&stat=vector_speed")
                .get(0)
                .values()[0])
        .isNaN();
  }

  @Test
  void oneDayOfADailyTableIsComplete() {
    data.add("air_temperature_maximum[Cel]", "1T00:00=10 2T00:00=20")
        .add("air_temperature_minimum[Cel]", "1T00:00=0 2T00:00=4");
    String query = "var=daily_temperature&stat=hdd&from=2020-03-02&to=2020-03-03&base=";
    assertThat(data.lines(query + "18")).containsExactly("2020-03-02 [6.0] 1.0");
    assertThatThrownBy(() -> data.run(query + "65")).hasMessageContaining("add its unit");
  }

  @Test
  void heapDoesNotGrowWithTheRange() {
    regular("2000-01-01", "2005-01-01", 60, "50");
    data.bufferBytes = 10_000;
    assertThat(data.run("var=TMPF&every=hour")).hasSameSizeAs(data.rows);
    assertThat(data.lines("var=TMPF&every=all&stat=median")).containsExactly("all [50.0] 1.0");
    assertThat(data.spills).isPositive();
    assertThat(data.heldMax).isLessThan(12_000);
  }

  @Test
  void degreeDaysComeWithTheirBaseAndCapInTheUnitOfTheResult() {
    var data = new Observations().add("TMPF", "2T06:00=41 2T15:00=95");
    data.showsBases = true;
    String query = "var=TMPF&stat=hdd,gdd&cap=30C&min-coverage=0";

    assertThat(Observations.request(query).columns())
        .extracting(Statistic::name)
        .containsExactly("hdd", "gdd", "hdd_base", "gdd_base", "gdd_cap");
    assertThat(data.run(query).get(0).values()).containsExactly(0, 18, 65, 50, 86);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          var=TMPF&stat=sum | sum has no meaning for TMPF; use min, max, mean
          var=DRCT&stat=max | max has no meaning for DRCT
          var=TMPF,precipitation&stat=sum | no meaning for TMPF
          var=TMPF&stat=mode | median, p0 to p100
          var=TMPF&zone=denver | America/Denver
          var=TMPF&zone=Europe/Berlim | Europe/Berlin
          var=TMPF&every=0ms | not a period
          var=TMPF&from=201803162215 | is not a time
          var=TMPF&from=1700000000 | is not a time
          var=TMPF&every=1M | 3months
          var=TMPF&every=999999y | not a period
          var=TMPF&every=hour&stat=hdd | day or longer
          var=air_temperature.max&every=hour | needs whole days
          var=TMPF&every=week&normals | recur each year
          var=TMPF&min-coverage=80 | 0.8 or 80%
          var=TMPF&day-starts=24:00 | 07:00
          var=TMPF&from=2020&to=2020&zone=station | later than from
          var=TMPF&stat=hdd&base=5kt | 65F
          var=precipitation&where=TMPF>1 | consecutive reports
          var=raw_report | is text
          var=wind&sectors=8 | needs the statistic rose
          var=precipitation&cadence=1h | leave it out
          stat=min | name 1 to 100 variables
          """)
  void badRequestsSayWhatWouldWork(String query, String message) {
    assertThatThrownBy(() -> Observations.request(query))
        .isInstanceOf(InvalidQueryException.class)
        .hasMessageContaining(message);
  }

  @Test
  void billionsOfPeriodsAreRefusedBeforeReading() {
    StatisticsRequest request = Observations.request("var=TMPF&every=1min&empty&from=1900&to=2100");
    var station =
        new StationFacts(
            Observations.STATION,
            "",
            0,
            0,
            0,
            List.of(),
            false,
            Collections.emptyNavigableMap(),
            GaugeRecord.NONE);
    assertThatThrownBy(() -> request.checkSize(Collections.nCopies(20, station)))
        .hasMessageContaining("use a longer period");
  }
}
