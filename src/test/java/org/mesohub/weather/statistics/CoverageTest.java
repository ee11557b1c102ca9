package org.mesohub.weather.statistics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.weather.statistics.time.Micros;

class CoverageTest {
  private static final String RAIN = "lwe_thickness_of_precipitation_amount[mm]";
  private static final String TOTALS = "var=precipitation&stat=sum&from=2020-03-03&to=2020-03-05";
  private static final String DAY = "&from=2020-03-03&to=2020-03-04";
  private static final long START = Observations.micros("2020-03-01T00:00:00Z");

  private final Observations data = new Observations();

  /** Rows at some minutes of five days. */
  private void rows(String label, String value, IntPredicate atMinute) {
    IntStream.rangeClosed(0, 5 * 1_440)
        .filter(atMinute)
        .forEach(
            minute -> data.add(Observations.STATION, START + minute * Micros.MINUTE, label, value));
  }

  private void dryReports(String station, IntPredicate atHour) {
    rows(
        "raw_report[]!text",
        "AAXX 01001 " + station + " 32970 4//// 10120",
        minute -> minute % 60 == 0 && atHour.test(minute / 60));
  }

  private double coverage() {
    return data.run("var=TMPF&stat=max" + DAY).get(0).coverage();
  }

  @ParameterizedTest
  @CsvSource({
    "60, 0 5",
    "60, 0 1",
    "60, 0 15",
    "60, 0 20",
    "60, 0 5 10",
    "60, 0 20 50",
    "10, 0 1 2",
    "180, 0 5",
    "360, 0 10"
  })
  void additionalRowsInEveryCycleKeepFullCoverage(int cycle, String minutes) {
    IntPredicate at = minute -> List.of(minutes.split(" ")).contains("" + minute % cycle);
    rows("TMPF", "50", at);
    rows(RAIN, "0", at);
    assertThat(coverage()).isEqualTo(1);
    assertThat(data.run(TOTALS)).map(StatisticsRow::coverage).containsExactly(1.0, 1.0);
  }

  @ParameterizedTest
  @CsvSource({"60, 1, 30", "60, 1, 300", "60, 5, 720", "60, 15, 420", "10, 1, 600", "180, 1, 120"})
  void aBurstKeepsFullCoverage(int cycle, int step, int length) {
    rows(
        "TMPF",
        "50",
        minute -> minute % (minute >= 3_000 && minute < 3_000 + length ? step : cycle) == 0);
    assertThat(coverage()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"10, 0.9", "10, 0.7", "5, 0.5", "5, 0.3", "60, 0.7", "60, 0.5"})
  void lostRowsAreMissingTime(int step, double share) {
    for (int seed = 0; seed < 20; seed++) {
      var random = new Random(seed);
      data.rows.clear();
      rows("TMPF", "50", minute -> minute % step == 0 && random.nextDouble() < share);
      StatisticsRow day = data.run("var=TMPF&stat=count" + DAY).get(0);
      assertThat(day.coverage())
          .as("seed %d", seed)
          .isCloseTo(day.values()[0] * step / 1_440, within(0.01));
    }
  }

  @Test
  void aNightlyPauseIsMissingTime() {
    rows("TMPF", "50", minute -> minute % 60 == 0 && minute % 1_440 < 360);
    assertThat(
            data.run("var=TMPF&stat=max&every=all&from=2020-03-01&to=2020-03-06").get(0).coverage())
        .isEqualTo(0.25);
  }

  @Test
  void threeHourlyDaysKeepTheirCoverageBesideLaterFrequentRows() {
    rows("TMPF", "50", minute -> minute % (minute < 1_440 ? 180 : 10) == 0);
    assertThat(data.run("var=TMPF&stat=max").get(0).coverage()).isEqualTo(1);
  }

  @Test
  void theRecordedIntervalAppliesFromItsDate() {
    rows("TMPF", "50", minute -> minute % 60 == 0);
    var intervals = new TreeMap<>(Map.of(START + Micros.DAY, 15 * Micros.MINUTE));
    data.stations.add(
        new StationFacts(
            Observations.STATION,
            "",
            Double.NaN,
            START,
            START,
            List.of(),
            false,
            intervals,
            GaugeRecord.NONE));
    assertThat(data.run("var=TMPF&stat=max")).map(StatisticsRow::coverage).startsWith(1.0, 0.25);
    assertThat(data.run("var=TMPF&stat=max&cadence=1h"))
        .map(StatisticsRow::coverage)
        .startsWith(1.0, 1.0);
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "1, 6", "3, 12", "6, 6", "12, 12", "24, 24", "6, 24"})
  void drySynopsCoverTheTimeThatNoAmountDoes(int step, int period) {
    dryReports("10999", hour -> hour % step == 0);
    data.add(RAIN + "/" + period * 3_600 + "s", "4T00:00=8");
    assertThat(data.lines(TOTALS)).containsExactly("2020-03-03 [8.0] 1.0", "2020-03-04 [0.0] 1.0");
  }

  @Test
  void aLostSynopAndAnUnknownAmountAreNotDry() {
    dryReports("10999", hour -> hour % 6 == 0 && hour != 60 && hour != 90);
    data.add("raw_report[]!text", "4T18:00=AAXX_04181_10999_42970_4////");
    assertThat(data.lines(TOTALS))
        .containsExactly("2020-03-03 [0.0] 0.75", "2020-03-04 [0.0] 0.75");
    assertThat(data.run(TOTALS).get(0).unit()).isEqualTo("mm");
  }

  @Test
  void aDrySynopCoversNoMoreThanTheStationsAmounts() {
    dryReports("10999", hour -> hour % 12 == 0);
    data.add(RAIN + "/21600s", "4T00:00=8");
    assertThat(data.lines(TOTALS)).containsExactly("2020-03-03 [8.0] 0.5", "2020-03-04 [0.0] 0.5");
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 6, 12, 24})
  void theCoverageOfDrySynopsIsThatOfEachDayAlone(int step) {
    for (int seed = 0; seed < 30; seed++) {
      var random = new Random(seed);
      data.rows.clear();
      for (int hour = 0; hour < 28 * 24; hour += step) {
        long time = START + hour * Micros.HOUR;
        if (random.nextInt(150) < step) {
          int period = List.of(1, 6, 12, 24).get(random.nextInt(4));
          data.add(Observations.STATION, time, RAIN + "/" + period * 3_600 + "s", "2");
        } else if (random.nextInt(5) > 0) {
          data.add(Observations.STATION, time, "raw_report[]!text", "AAXX 01001 10999 32970 4////");
        }
      }
      String totals = "var=precipitation&stat=sum&from=%s&to=%s";
      var first = LocalDate.of(2020, 3, 1);
      assertThat(
              first
                  .datesUntil(first.plusDays(28))
                  .flatMap(day -> data.lines(totals.formatted(day, day.plusDays(1))).stream()))
          .as("seed %d", seed)
          .containsExactlyElementsOf(data.lines(totals.formatted(first, first.plusDays(28))));
    }
  }

  @Test
  void theRoundingOfAnAmountStaysOutOfDryTimes() {
    dryReports("72999", hour -> hour % 6 == 0 && hour != 66);
    data.add(RAIN + "/21600s", "3T18:00=8").add(RAIN + "/86400s", "4T12:00=8.4");
    assertThat(data.run(TOTALS)).map(row -> row.values()[0]).containsExactly(8.0, 0.0);
    assertThat(data.run(TOTALS + "&every=all").get(0).values()[0]).isEqualTo(8.4);
  }

  @Test
  void anHourlyZeroCountsBesideItsSynop() {
    rows("raw_report[]!text", "AAXX 01001 10999 22970 4//// 333 60005", minute -> minute % 60 == 0);
    rows(RAIN + "/3600s", "0", minute -> minute % 60 == 0);
    assertThat(data.run(TOTALS)).map(StatisticsRow::coverage).containsExactly(1.0, 1.0);
  }

  @Test
  void indianReportsAccumulateFrom0300() {
    dryReports("43057", hour -> Set.of(51, 54, 78, 99).contains(hour));
    data.add(RAIN + "/21600s", "3T09:00=7")
        .add(RAIN + "/32400s", "3T12:00=17")
        .add(RAIN + "/75600s", "4T00:00=40")
        .add(RAIN + "/86400s", "4T03:00=46");
    assertThat(data.lines(TOTALS)).containsExactly("2020-03-03 [40.0] 1.0", "2020-03-04 [6.0] 1.0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTC", "America/Denver", "Pacific/Auckland"})
  void anAmountThatEndsAtABareDateKeepsItsDayInAnyZone(String zone) {
    data.add(RAIN + "/86400s", "3T07:00=5").add("table_date[]!text", "3T07:00=2020-03-03");
    assertThat(data.lines("var=precipitation&stat=sum&zone=" + zone))
        .containsExactly("2020-03-02 [5.0] 1.0");
  }

  @Test
  void drySynopsDoNotEraseTheRestOfARollingTotal() {
    dryReports("10999", hour -> hour % 6 == 0 && hour != 66);
    data.add(RAIN + "/21600s", "3T18:00=8")
        .add(RAIN + "/86400s", "3T18:00=8")
        .add(RAIN + "/86400s", "4T00:00=20");
    assertThat(data.run(TOTALS)).map(row -> row.values()[0]).containsExactly(20.0, 0.0);
  }
}
