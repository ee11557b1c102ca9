package org.mesohub.weather.statistics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.mesohub.weather.statistics.time.Micros.DAY;
import static org.mesohub.weather.statistics.time.Micros.HOUR;
import static org.mesohub.weather.statistics.time.Micros.MINUTE;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.Seeds;
import org.mesohub.observation.station.GaugeRecord;

/** Compares each day alone with the same day in a long range, and with the rain that fell. */
@Tag("long")
class RainRangesTest {
  private static final String AMOUNT = "lwe_thickness_of_precipitation_amount[mm]";
  private static final String GAUGE = "precipitation_gauge_total[mm]";
  private static final String LOCAL = "precipitation_since_local_midnight[mm]";
  private static final LocalDate FIRST = LocalDate.of(2020, 3, 1);
  private static final long START = FIRST.toEpochDay() * DAY;
  private static final int DAYS = 40;
  private static final int HOURS = 24 * DAYS;

  private final Observations data = new Observations();

  /** Tenths of a millimetre up to each hour. */
  private final int[] fallen = new int[HOURS + 1];

  static IntStream seeds() {
    return IntStream.range(0, Seeds.count(6, 100));
  }

  private Random rain(int seed) {
    var random = new Random(seed * 7_919L);
    boolean wet = false;
    for (int hour = 1; hour <= HOURS; hour++) {
      wet ^= random.nextInt(wet ? 6 : 90) == 0;
      fallen[hour] = fallen[hour - 1] + (wet ? random.nextInt(30) : 0);
    }
    return random;
  }

  private void report(String label, long sinceStart, int tenths) {
    data.add(Observations.STATION, START + sinceStart, label, "" + tenths / 10.0);
  }

  private static String days(int from, int to) {
    return "var=precipitation&stat=sum&from=" + FIRST.plusDays(from) + "&to=" + FIRST.plusDays(to);
  }

  private List<StatisticsRow> sameInEveryRange(String options) {
    var alone = new ArrayList<String>();
    for (int day = 0; day < DAYS; day++) {
      alone.addAll(data.lines(days(day, day + 1) + options));
    }
    assertThat(alone).containsExactlyElementsOf(data.lines(days(0, DAYS) + options));
    return data.run(days(0, DAYS) + options);
  }

  private double truth(StatisticsRow day) {
    int hour = (int) ((day.range().fromMicros() - START) / HOUR);
    return (fallen[hour + 24] - fallen[hour]) / 10.0;
  }

  private static double sum(List<StatisticsRow> days) {
    return days.stream().mapToDouble(day -> day.values()[0]).sum();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aGaugeThatReadsZeroForDaysOrWeeks(int seed) {
    assertThatOnlyTheFaultIsUnknown(rain(seed), 1_500, 0);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aFalseReadingThatLastsForDaysOrWeeks(int seed) {
    assertThatOnlyTheFaultIsUnknown(rain(seed), seed % 2 * 4_120, 9_999);
  }

  private void assertThatOnlyTheFaultIsUnknown(Random random, int level, int shown) {
    int from = 24 + random.nextInt(200);
    int to = from + 48 + random.nextInt(600);
    for (int hour = 0; hour <= HOURS; hour++) {
      report(GAUGE, hour * HOUR, hour >= from && hour < to ? shown : level + fallen[hour]);
    }
    List<StatisticsRow> days = sameInEveryRange("");
    for (int day = 0; day < DAYS; day++) {
      String date = FIRST.plusDays(day).toString();
      var row = days.stream().filter(one -> one.period().equals(date)).findAny();
      int known =
          Math.max(0, Math.min(24, from - 1 - 24 * day))
              + Math.max(0, Math.min(24, 24 * day + 24 - to));
      assertThat(row.map(StatisticsRow::coverage).orElse(0.0))
          .as(date)
          .isCloseTo(known / 24.0, within(1e-4));
      if (known == 24) {
        assertThat(row.orElseThrow().values()[0]).isCloseTo(truth(row.orElseThrow()), within(1e-6));
      } else if (known == 0) {
        assertThat(row.map(one -> one.values()[0]).orElse(Double.NaN)).as(date).isNaN();
      }
    }
    assertThat(sum(data.run(days(0, DAYS) + "&every=all")))
        .isCloseTo(fallen[HOURS] / 10.0, within(1e-6));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aResetKeepsTheDryDaysAfterIt(int seed) {
    Random random = rain(seed);
    int reset = 24 * (1 + random.nextInt(5));
    int dryUntil = reset + 48 + random.nextInt(600);
    for (int hour = 0; hour <= HOURS; hour++) {
      report(
          GAUGE, hour * HOUR, hour < reset ? 1_500 : Math.max(0, fallen[hour] - fallen[dryUntil]));
    }
    List<StatisticsRow> days = sameInEveryRange("");
    assertThat(days.subList(reset / 24, DAYS)).allMatch(day -> day.coverage() == 1);
    assertThat(sum(days)).isCloseTo((fallen[HOURS] - fallen[dryUntil]) / 10.0, within(1e-6));
  }

  @Test
  void aSpikeAfterAResetIsNotTheRainOfAnOutage() {
    for (int hour = 0; hour <= HOURS; hour++) {
      report(GAUGE, hour * HOUR, hour < 48 ? 1_000 : hour == 400 ? 3_000 : 0);
    }
    sameInEveryRange("");
    assertThat(sum(data.run(days(0, DAYS) + "&every=all"))).isZero();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aGaugeThatReadsZeroForWeeksIsDoubtfulWhenItReturns(int seed) {
    Random random = rain(seed);
    int from = 24 + random.nextInt(200);
    int to = from + 200 + random.nextInt(500);
    int level = List.of(60, 200, 1_500).get(seed % 3);
    for (int hour = 0; hour <= HOURS; hour++) {
      report(GAUGE, hour * HOUR, hour >= from && hour < to ? 0 : level + fallen[hour]);
    }
    assertThat(sameInEveryRange(""))
        .filteredOn(day -> day.basis().endsWith("possible_outage doubtful"))
        .map(StatisticsRow::period)
        .containsExactly(FIRST.plusDays((to - 1) / 24).toString());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aGaugeThatJittersAndEvaporates(int seed) {
    Random random = rain(seed);
    for (int hour = 0; hour <= HOURS; hour++) {
      int evaporated = hour * (seed % 6) / 24;
      int jitter = random.nextInt(40) == 0 ? random.nextInt(5) - 2 : 0;
      report(GAUGE, hour * HOUR, 1_500 + fallen[hour] - evaporated + jitter);
    }
    assertThat(sameInEveryRange(""))
        .hasSize(DAYS)
        .map(day -> day.values()[0] - truth(day))
        // Rain first replaces what has evaporated.
        .allSatisfy(error -> assertThat(error).isBetween(-2.0, 0.41));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aGaugeThatIsEmptiedAndHasGapsAndSpikes(int seed) {
    Random random = rain(seed);
    for (int hour = 0, level = 500; hour <= HOURS; hour += step(random)) {
      level = random.nextInt(400) == 0 ? 100 - fallen[hour] : level;
      report(GAUGE, hour * HOUR, level + fallen[hour]);
      if (hour % 199 == 98) {
        report(GAUGE, ++hour * HOUR, level + fallen[hour] + 3_000);
        report(GAUGE, ++hour * HOUR, level + fallen[hour]);
      }
    }
    assertThat(sum(sameInEveryRange(""))).isLessThan(fallen[HOURS] / 10.0 + 1e-6);
  }

  private static int step(Random random) {
    return random.nextInt(150) == 0 ? 1 + random.nextInt(120) : 1;
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aDailyCounterThatResetsAtAnyHour(int seed) {
    Random random = rain(seed);
    int reset = seed % 3 == 0 ? 0 : random.nextInt(24);
    for (int hour = 1; hour <= HOURS; hour += step(random)) {
      int since = Math.max(0, hour - 1 - Math.floorMod(hour - 1 - reset, 24));
      report(LOCAL, hour * HOUR, fallen[hour] - fallen[since]);
    }
    List<StatisticsRow> days = sameInEveryRange(seed % 2 == 0 ? "&zone=UTC" : "");
    if (seed % 6 == 0) {
      assertThat(days)
          .filteredOn(day -> day.coverage() == 1)
          .isNotEmpty()
          .allSatisfy(day -> assertThat(day.values()[0]).isCloseTo(truth(day), within(1e-6)));
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void amountsWithoutAnIntervalBetweenLongGaps(int seed) {
    var random = new Random(seed * 7_919L);
    long step = List.of(DAY, 6 * HOUR, 47 * MINUTE).get(seed % 3);
    int tenths = 0;
    for (long time = 2 * DAY + random.nextInt(24) * HOUR; time < (DAYS - 3) * DAY; time += step) {
      int amount = random.nextInt(50);
      report(AMOUNT, time, amount);
      time += step; // in pairs, because the day of an isolated amount may depend on the range
      report(AMOUNT, time, amount);
      tenths += 2 * amount;
      time += random.nextBoolean() ? 0 : random.nextLong(5 * DAY) / step * step;
    }
    for (String zone : List.of("UTC", "-10:00", "Asia/Tokyo")) {
      assertThat(sum(sameInEveryRange("&zone=" + zone))).isCloseTo(tenths / 10.0, within(1e-6));
    }
  }

  @ParameterizedTest
  @CsvSource({"100, 0.0, 0.5", "103, 0.0, 0.5", "30, 30.0, 1.0"})
  void aJumpAfterWeeksAtZeroDependsOnTheEarlierLevel(int level, double rain, double coverage) {
    for (int hour = 0; hour <= HOURS; hour++) {
      report(GAUGE, hour * HOUR, hour < 48 ? 1_000 : hour < 30 * 24 + 12 ? 0 : 10 * level);
    }
    assertThat(data.lines(days(30, 31))).containsExactly("2020-03-31 [" + rain + "] " + coverage);
    assertThat(data.lines(days(0, DAYS))).contains("2020-03-31 [" + rain + "] " + coverage);
  }

  @ParameterizedTest
  @CsvSource({"1, 8", "24, 20"})
  void ordinaryRainCountsAfterWeeksAtZero(int step, int millimetres) {
    for (int hour = 0; hour <= HOURS; hour += step) {
      report(GAUGE, hour * HOUR, hour < 30 * 24 ? 0 : 10 * millimetres);
    }
    assertThat(sum(sameInEveryRange(""))).isEqualTo(millimetres);
  }

  /** 20 mm on the first two days, and 22 from noon of day 30; negative readings are left out. */
  private void outage(IntUnaryOperator tenths) {
    for (int hour = 0; hour <= HOURS; hour++) {
      int reading = hour < 48 ? 200 : hour < 30 * 24 + 12 ? tenths.applyAsInt(hour) : 220;
      if (reading >= 0) {
        report(GAUGE, hour * HOUR, reading);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"15, 1, 200", "27, 1, 200", "15, 9, 200"})
  void strayReadingsDoNotHideTheLevelBeforeAnOutage(int day, int hours, int tenths) {
    outage(hour -> hour > 24 * day && hour <= 24 * day + hours ? tenths : 0);
    assertTheReturnIsDoubtful(days(30, 31));
    assertTheReturnIsDoubtful(days(0, DAYS));
  }

  private void assertTheReturnIsDoubtful(String range) {
    assertThat(data.lines(range.replace("stat=sum", "stat=sum,doubt")))
        .contains("2020-03-31 [0.0, 20.0] 0.5");
  }

  @Test
  void aSilentGaugeRestartsAtZeroLateInTheRange() {
    outage(hour -> hour < 28 * 24 ? -1 : 0);
    assertTheReturnIsDoubtful(days(12, DAYS));
  }

  @Test
  void theRowsThatAreReadForAnOutageDoNotDecideUnits() {
    outage(hour -> 0);
    data.add("precipitation_gauge_total[[in_i]]", "1T00:30=0.79");
    data.rows.remove(0);
    assertThat(data.run(days(30, 31))).map(StatisticsRow::unit).containsExactly("mm");
  }

  @Test
  void anObserverWhoReportsOnlyWetDays() {
    data.add(AMOUNT, "2T07:00=1 3T07:00=2 12T07:20=5 25T07:00=3");
    assertThat(sameInEveryRange(""))
        .map(StatisticsRow::period)
        .containsExactly("2020-03-01", "2020-03-02", "2020-03-12", "2020-03-25");
    data.stations.add(
        new StationFacts(
            Observations.STATION,
            "",
            Double.NaN,
            0,
            0,
            List.of(),
            false,
            new TreeMap<>(Map.of(Long.MIN_VALUE, DAY)),
            GaugeRecord.NONE));
    assertThat(sameInEveryRange(""))
        .map(StatisticsRow::period)
        .containsExactly("2020-03-01", "2020-03-02", "2020-03-11", "2020-03-24");
    assertThat(data.lines(days(23, 24) + "&day-starts=07:00"))
        .containsExactly("2020-03-24 [3.0] 1.0");
  }

  @Test
  void aShowerThatPartlyEvaporatesIsNoSpike() {
    for (int hour = 0; hour <= 72; hour++) {
      report(GAUGE, hour * HOUR, hour < 19 ? 1_500 : 1_512 - (hour - 19) / 3);
    }
    assertThat(data.lines(days(0, 2)))
        .containsExactly("2020-03-01 [1.2] 1.0", "2020-03-02 [0.0] 1.0");
  }

  @Test
  void rareJitterDoesNotAddUp() {
    for (int hour = 0; hour <= HOURS; hour++) {
      report(GAUGE, hour * HOUR, hour % 130 == 0 ? 1_002 : 1_000);
    }
    assertThat(sum(sameInEveryRange(""))).isZero();
  }
}
