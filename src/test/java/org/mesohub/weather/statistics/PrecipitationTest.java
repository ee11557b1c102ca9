package org.mesohub.weather.statistics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.Seeds;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.weather.statistics.time.Micros;

/** Each kind of report is simulated from known rain, which the totals must recover. */
@Tag("long")
class PrecipitationTest {
  private static final String AMOUNT = "lwe_thickness_of_precipitation_amount[mm]";
  private static final String HOURLY = "lwe_thickness_of_precipitation_amount[[in_i]]/3600s";
  private static final String GAUGE = "precipitation_gauge_total[mm]";
  private static final String LOCAL = "precipitation_since_local_midnight[mm]";
  private static final int DAY = 1_440;
  private static final int DAYS = 12;
  private static final long START = Observations.micros("2020-01-01");

  private final Observations data = new Observations();

  /** Tenths of a millimetre up to each minute. */
  private final int[] fallen = new int[DAYS * DAY + 1];

  static IntStream seeds() {
    return IntStream.range(0, Seeds.count(9, 25));
  }

  private Random rain(int seed) {
    var random = new Random(seed);
    boolean wet = false;
    for (int minute = 1; minute < fallen.length; minute++) {
      wet ^= random.nextInt(wet ? 120 : 700) == 0;
      fallen[minute] = fallen[minute - 1] + (wet && random.nextInt(3) == 0 ? 2 : 0);
    }
    data.batchRows = 1 + random.nextInt(99);
    data.bufferBytes = random.nextInt(999);
    data.threads = 1 + data.batchRows % 2;
    return random;
  }

  private void report(String label, int minute, int since) {
    data.add(
        Observations.STATION,
        START + minute * 60_000_000L,
        label,
        "" + (fallen[minute] - fallen[Math.max(0, since)]) / 10.0);
  }

  /**
   * Compares eight days that begin {@code offset} minutes after 00 UTC, and removes the reports.
   */
  private void assertDays(String what, String zone, int offset) {
    List<StatisticsRow> rows =
        data.run("var=precipitation&from=2020-01-03&to=2020-01-11&zone=" + zone);
    double[] expected =
        IntStream.range(2, 10)
            .mapToDouble(
                day -> (fallen[(day + 1) * DAY + offset] - fallen[day * DAY + offset]) / 10.0)
            .toArray();
    assertThat(rows.stream().mapToDouble(row -> row.values()[0]).toArray())
        .as(what)
        .containsExactly(expected, within(1e-6));
    assertThat(rows).as(what).allMatch(row -> row.coverage() > 0.98);
    data.rows.clear();
  }

  private void every(int step, IntConsumer report) {
    IntStream.rangeClosed(1, DAYS * DAY / step).forEach(i -> report.accept(i * step));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void fixedAndRollingPeriods(int seed) {
    rain(seed);
    for (int[] pair :
        new int[][] {{5, 5}, {15, 5}, {60, 60}, {60, 5}, {60, 15}, {180, 60}, {DAY, 15}}) {
      every(pair[1], minute -> report(AMOUNT + "/" + 60 * pair[0] + "s", minute, minute - pair[0]));
      assertDays(Arrays.toString(pair), "-07:00", 420);
    }
    every(10, minute -> report(AMOUNT, minute, minute - 10));
    assertDays("no interval", "UTC", 0);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void metarHoursWithSpecialsAndLongerAmounts(int seed) {
    Random random = rain(seed);
    int routine = 50 + random.nextInt(9);
    for (int step : new int[] {0, 5, 20}) {
      every(
          1,
          minute -> {
            boolean regular =
                step == 5 ? minute % 5 == 0 : step == 20 && (minute - routine) % 20 == 0;
            if (minute % 60 == routine
                || regular
                || (fallen[minute] > fallen[minute - 1] && random.nextInt(6) == 0)) {
              report(
                  AMOUNT + "/3600s", minute, minute - 1 - Math.floorMod(minute - 1 - routine, 60));
            }
            if (minute % DAY == 660 + routine) {
              report(AMOUNT + "/86400s", minute, minute - DAY);
            }
          });
      assertDays("step " + step, "UTC", routine - 60);
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aCounterPrevailsOverAPolledHour(int seed) {
    rain(seed);
    for (int step : new int[] {5, 10, 15, 30}) {
      for (String counter : List.of(LOCAL, GAUGE)) {
        every(
            step,
            minute -> {
              // It restarts on the hour, so no report has the rain of the last step.
              report(AMOUNT + "/3600s", minute, minute / 60 * 60);
              report(counter, minute, counter.equals(GAUGE) ? 0 : (minute - 1) / DAY * DAY);
            });
        assertDays(counter + ", step " + step, "UTC", 0);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void counters(int seed) {
    rain(seed);
    for (int step : new int[] {5, 60, 360, DAY}) {
      every(
          step,
          minute -> report("precipitation_since_0000_utc[mm]", minute, (minute - 1) / DAY * DAY));
      assertDays("since 00 UTC, step " + step, "UTC", 0);
      every(step, minute -> report(GAUGE, minute, 0));
      assertDays("gauge, step " + step, "UTC", 0);
    }
    for (int offset : new int[] {0, 360, 420}) {
      every(15, minute -> report(LOCAL, minute, minute - 1 - Math.floorMod(minute - 421, DAY)));
      assertDays("since local midnight, offset " + offset, "-0" + offset / 60 + ":00", offset);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          specials | 1T09:53=0 1T10:15=0.10 1T10:35=0.20 1T10:53=0.30 1T11:53=0 | 7.62
          one cycle | 1T10:15=0.10 1T10:35=0.20 1T10:53=0.30 | 7.62
          no routine report | 1T08:53=0 1T09:53=0.10 1T10:20=0.10 1T10:49=0.20 1T11:53=0.10 | 10.16
          late routine report | 1T08:53=0 1T09:53=0.10 1T10:20=0.10 1T10:55=0.20 1T11:53=0.10 | 10.16
          special after the routine report | 1T09:53=0.10 1T09:56=0.10 1T10:53=0.20 | 7.62
          hour in progress | 1T08:53=0 1T09:53=0.10 1T10:20=0.20 | 7.62
          routine report at 20 | 1T08:20=0.10 1T08:50=0.10 1T09:20=0.20 1T10:20=0 | 7.62
          drifting clock | 1T10:00=0.1 1T11:02=0.1 1T11:58=0.1 1T13:07=0.1 1T14:00=0.1 | 12.7
          specials at one minute | 1T12:20=0.05 1T12:53=0.10 1T13:20=0.20 | 7.62
          corrected routine report | 1T08:53=0 1T09:53=0.30 1T10:40=0.50 1T10:53=0.20 1T11:53=0 | 12.7
          traces | 1T08:53=0.0001 1T09:53=0.0001 1T10:53=0.10 | 2.54
          """)
  void metarCases(String name, String reports, double millimetres) {
    assertThat(total(HOURLY, reports)).as(name).isEqualTo(millimetres);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          jitter | 100 99.9 100 99.8 100 99.9 102 101.9 102 | 2
          jitter near zero | 0.1 0 0.1 0 0.1 0 | 0
          reset | 100 103 0 0 1 2 | 5
          reset in heavy rain | 1 3 0 1 4 6 | 8
          emptied bucket | 400 401 50 50 52 52 | 3
          dip | 100 100 0 0 101 101 | 1
          outage | 100 100 0 0 0 0 0 100 101 | 1
          emptied in rain | 0 0 12 1 2 2 | 13
          spike | 100 100 180 100 101 101 | 1
          replaced | 10 11 900 900 901 901 | 2
          """)
  void gaugeCases(String name, String readings, double millimetres) {
    String[] values = readings.split(" ", -1);
    String reports =
        IntStream.range(0, values.length)
            .mapToObj(i -> "1T1" + i + ":00=" + values[i])
            .collect(Collectors.joining(" "));
    assertThat(total(GAUGE, reports)).as(name).isEqualTo(millimetres);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          reset before the midnight reading | 1T22:00=1 1T23:00=3 2T00:00=0 2T01:00=4 | 7
          late reset | 1T23:57=3 2T00:02=3 2T00:07=0 2T00:12=1 | 4
          dip | 1T10:00=5 1T11:00=0 1T12:00=5 | 5
          dip in rain | 1T10:00=12 1T11:00=0 1T12:00=13 | 13
          correction | 1T10:00=20 1T11:00=19 1T12:00=19 1T13:00=21 | 21
          outage | 1T06:00=0 1T16:00=10 2T01:00=10 3T03:00=0 | 10
          missing day | 1T20:00=5 3T20:00=5 | 10
          unknown zone | 1T22:00=3 1T23:00=3 2T00:00=3 2T01:00=4 | 4
          """)
  void dailyCounterCases(String name, String reports, double millimetres) {
    assertThat(total(LOCAL, reports)).as(name).isEqualTo(millimetres);
  }

  /** Readings every ten minutes from 00:00, as {@code VALUE*COUNT}; the zone is stated. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          daily dip | gauge | 508*72 500.4*36 505.5*36 508*72 500.4*36 505.5*36 508*1 | 0 | true
          rain before a daily dip | gauge | 508*9 516*63 508*72 516*72 508*72 516*1 | 8 | true
          deep dip | gauge | 50*72 42*36 47*36 50*9 | 0 | false
          outage or reset at a low level | gauge | 4*36 0*36 4*73 | 4 | false
          outage of hours | gauge | 20*36 0*36 26*73 | 6 | false
          outage of days | gauge | 20*36 0*300 21*9 | 1 | false
          reset or outage | gauge | 4*36 0*36 10*73 | 10 | false
          spike | gauge | 100*50 160*8 100*87 | 0 | true
          long spike | gauge | 100*50 160*50 100*45 | 0 | false
          spike of days | gauge | 412*50 655.3*216 412*45 | 0 | false
          rain, then emptied | gauge | 50*50 54*1 58*1 62*50 50*43 | 12 | false
          overflow | gauge | 30*60 31*6 2.5*6 4.5*73 | 3 | false
          spike of an empty gauge | gauge | 0*50 60*8 0*87 | 0 | false
          spike in rain | daily | 0*36 2*36 40*8 6*65 | 6 | false
          spike on a dry day | daily | 0*36 40*8 0*101 | 0 | false
          zeros in rain | daily | 0*36 10*36 0*8 15*65 | 15 | false
          zeros until midnight | daily | 0*72 1*36 3*37 0*36 2*36 0*72 | 5 | false
          zeros | daily | 0*36 10*36 0*8 10*65 | 10 | true
          hours of zeros | daily | 0*36 10*36 0*30 10*43 | 10 | false
          spike | daily | 0*36 10*36 40*8 10*65 | 10 | true
          correction | daily | 0*36 10*36 4*36 5*37 | 5 | false
          restart | daily | 0*36 10*36 0*36 2*37 | 12 | true
          """)
  void countersAdmitDoubt(
      String name, String kind, String readings, double millimetres, boolean certain) {
    long time = START;
    for (String run : readings.split(" ", -1)) {
      String[] parts = run.split("\\*", -1);
      for (int i = 0; i < Integer.parseInt(parts[1]); i++, time += 600_000_000L) {
        data.add(Observations.STATION, time, kind.equals("gauge") ? GAUGE : LOCAL, parts[0]);
      }
    }
    recordZone("UTC");
    StatisticsRow row = data.run("var=precipitation&every=all&zone=UTC").get(0);
    assertThat(row.values()[0]).as(name).isEqualTo(millimetres);
    assertThat(row.coverage() == 1 && !row.basis().contains("doubtful"))
        .as(name + ": " + row.coverage())
        .isEqualTo(certain);
  }

  /** The counter resets at 07 UTC, and then regains its level in one step. */
  @ParameterizedTest
  @ValueSource(strings = {"", "&zone=UTC", "&zone=station,UTC", "&zone=-07:00"})
  void aResetIsNoOutageWhereTheRunningTotalRises(String zone) {
    for (int minute = 0; minute <= DAY; minute += 20) {
      long time = START + minute * 60_000_000L;
      boolean wet = minute >= 120 && minute != 440;
      data.add(Observations.STATION, time, LOCAL, wet ? "7.6" : "0");
      data.add(
          Observations.STATION,
          time,
          GAUGE,
          minute < 120 ? "100" : minute < 460 ? "107.6" : "115.2");
    }
    assertThat(data.run("var=precipitation&every=all" + zone).get(0).values()[0]).isEqualTo(15.2);
  }

  @Test
  void aFallThatMayBeTheResetIsNotCovered() {
    data.add(LOCAL, "1T05:00=0 1T06:00=8 1T07:00=8 1T08:00=0 1T09:00=8 1T10:00=8");
    assertThat(
            data.lines(
                "var=precipitation&stat=sum&from=2020-03-01T06:00Z&to=2020-03-01T10:00Z&every=all"))
        .singleElement()
        .asString()
        .endsWith("[0.0] 0.5");
  }

  /** As the overview asks, before the day's reset has been seen. */
  @Test
  void aFallbackZoneIsNotTheZoneOfTheReset() {
    data.add(LOCAL, "1T20:00=0 1T21:00=8 1T22:00=8 1T23:00=8 2T00:00=8 2T01:00=9");
    assertThat(data.run("var=precipitation&zone=station,UTC"))
        .map(row -> row.values()[0])
        .containsExactly(8d, 1d);
  }

  /**
   * Both counters of a console in any zone, which is not recorded, with an outage across one reset.
   * Only a regular step in which the counter resets without halving may lose rain.
   */
  @ParameterizedTest
  @MethodSource("seeds")
  void consolesOfAnUnknownZone(int seed) {
    Random random = rain(seed);
    for (int reset : new int[] {0, 420, 600, 840, 1_110, 1_380}) {
      int step = 5 + random.nextInt(16);
      int outage = reset + (3 + random.nextInt(6)) * DAY - random.nextInt(200);
      int from = 2 * DAY / step * step;
      int to = 10 * DAY / step * step;
      int hidden = 0;
      for (int minute = step, last = 0, level = 0; minute <= DAYS * DAY; minute += step) {
        if (minute < outage || minute > outage + 240) {
          int since = Math.max(0, minute - 1 - Math.floorMod(minute - 1 - reset, DAY));
          report(LOCAL, minute, since);
          report(GAUGE, minute, 0);
          int today = fallen[minute] - fallen[since];
          if (since >= last && 2 * today >= level && minute > from && minute <= to) {
            int lost = fallen[minute] - fallen[last] - (today - level);
            hidden += minute - last == step || lost <= 5 ? lost : 0;
          }
          last = minute;
          level = today;
        }
      }
      String range =
          "&from=%s&to=%s"
              .formatted(
                  Timestamps.format(START + from * 60_000_000L),
                  Timestamps.format(START + to * 60_000_000L));
      for (String zone : List.of("", "&zone=station,UTC", "&zone=UTC")) {
        assertThat(data.run("var=precipitation&every=all" + range + zone).get(0).values()[0])
            .as("reset at minute %s, step %s, %s", reset, step, zone)
            .isBetween(
                (fallen[to] - fallen[from] - hidden) / 10.0, (fallen[to] - fallen[from]) / 10.0);
      }
      data.rows.clear();
    }
  }

  @Test
  void theZoneOfTheResetDoesNotDependOnTheSeasonInWhichTheRangeEnds() {
    ZoneId berlin = ZoneId.of("Europe/Berlin");
    for (String to : List.of("2020-02-01", "2020-08-01")) {
      Timing timing = Observations.request("var=precipitation&zone=UTC&to=" + to).timing();
      assertThat(timing.in(ZoneId.of("UTC")).withStationZone(berlin).stationZone())
          .isEqualTo(berlin);
    }
  }

  private void recordZone(String zone) {
    data.stations.add(
        new StationFacts(
            Observations.STATION,
            zone,
            Double.NaN,
            0,
            0,
            List.of(),
            false,
            Collections.emptyNavigableMap(),
            GaugeRecord.NONE));
  }

  @Test
  void aRecordedUtcIsTheZoneOfTheReset() {
    recordZone("UTC");
    data.add(LOCAL, "1T18:00=2 1T20:00=2 2T03:00=5 2T04:00=5");
    assertThat(data.run("var=precipitation&zone=UTC"))
        .map(row -> row.values()[0])
        .containsExactly(2d, 5d);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void longerAmountsFillTheGapsOfShorterOnes(int seed) {
    Random random = rain(seed);
    every(
        360,
        minute -> {
          int length = minute % 720 == 0 ? 360 : 720;
          report(AMOUNT + "/" + 60 * length + "s", minute, minute - length);
        });
    assertDays("6 and 12 hours in turn", "UTC", 0);

    every(
        60,
        minute -> {
          if (random.nextInt(4) != 0) {
            report(AMOUNT + "/3600s", minute, minute - 60);
          }
          if (minute % 360 == 0) {
            report(AMOUNT + "/21600s", minute, minute - 360);
          }
        });
    assertDays("hours with gaps, and 6 hours", "UTC", 0);

    every(
        10,
        minute -> {
          if (minute / 2_000 % 2 == 0 || minute % 2_000 == 0) {
            report(GAUGE, minute, 0);
          }
          if (minute / 2_000 % 2 == 1 || minute % 2_000 == 0) {
            report(AMOUNT + "/600s", minute, minute - 10);
          }
        });
    assertDays("a gauge and amounts in turn", "UTC", 0);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void amountsSinceTheMorningKeepTheirStatedIntervals(int seed) {
    rain(seed);
    every(
        180,
        minute -> {
          int length = Math.floorMod(minute - 181, DAY) + 1;
          report(AMOUNT + "/" + 60 * length + "s", minute, minute - length);
        });
    assertDays("3 to 24 hours since 03 UTC", "UTC", 0);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aSummaryAnHourLateIsPreferredToAMorningReport(int seed) {
    rain(seed);
    every(
        1,
        minute -> {
          if (minute % DAY == 300 || (minute % DAY == 712 && minute / DAY % 3 != 0)) {
            report(AMOUNT + "/86400s", minute, minute - DAY);
          }
        });
    List<StatisticsRow> days =
        data.run("var=precipitation&from=2020-01-03&to=2020-01-11&zone=-04:00");
    assertThat(days).hasSize(8).allMatch(day -> day.coverage() == 1);
    for (int day = 2; day < 10; day++) {
      assertThat(days.get(day - 2).values()[0])
          .isCloseTo(
              (fallen[(day + 1) * DAY + 300] - fallen[day * DAY + 300]) / 10.0, within(1e-6));
    }
  }

  @Test
  void aTraceAmongSamplesIsNeitherConvertedNorAdded() {
    data.add("surface_snow_thickness[[in_i]]", "1T06:00=0 1T12:00=0.0001 2T06:00=0.0001 2T12:00=2");
    assertThat(data.run("var=surface_snow_thickness&stat=min,max,mean&units=metric"))
        .map(row -> Arrays.toString(row.values()))
        .containsExactly("[0.0, 1.0E-4, 1.0E-4]", "[1.0E-4, 5.08, 2.54]");
  }

  /**
   * Whatever is missing or wrong: the days add up to no more than the whole, and those with full
   * coverage are right.
   */
  @ParameterizedTest
  @MethodSource("seeds")
  void daysAreRightAtFullCoverage(int seed) {
    Random random = rain(seed);
    var hourly = new ArrayList<Integer>();
    for (int length : new int[] {60, 360, DAY}) {
      every(
          length,
          minute -> {
            if (random.nextInt(5) != 0) {
              report(AMOUNT + "/" + 60 * length + "s", minute, minute - length);
              if (length == 60) {
                hourly.add(minute);
              }
            }
          });
    }
    for (int offset : new int[] {0, 300, 540}) {
      String query =
          "var=precipitation&from=2020-01-03&to=2020-01-11&zone=-0" + offset / 60 + ":00";
      List<StatisticsRow> days = data.run(query);
      assertThat(days.stream().mapToDouble(day -> day.values()[0]).sum())
          .isLessThan(data.run(query + "&every=all").get(0).values()[0] + 1e-5);
      for (StatisticsRow day : days) {
        int start = (int) ((day.range().fromMicros() - START) / 60_000_000L);
        double least =
            hourly.stream()
                .filter(end -> end > start && end <= start + DAY)
                .mapToDouble(end -> (fallen[end] - fallen[end - 60]) / 10.0)
                .sum();
        assertThat(day.values()[0]).isGreaterThan(least - 1e-5);
        if (day.coverage() == 1) {
          assertThat(day.values()[0])
              .isCloseTo((fallen[start + DAY] - fallen[start]) / 10.0, within(1e-6));
        }
      }
    }
  }

  @Test
  void aDailySummaryCorrectsItsHoursAlsoOnSummerTime() {
    long day = Observations.micros("2020-07-01T05:00:00Z");
    for (int hour = 0; hour < 48; hour++) {
      data.add(
          Observations.STATION,
          day + (hour * 60 + 52) * 60_000_000L,
          HOURLY,
          hour == 23 ? "0.25" : "0");
    }
    data.add(Observations.STATION, day + (DAY - 1) * 60_000_000L, "P24I", "0.60");
    String query = "var=precipitation&stat=sum&zone=America/New_York&from=2020-07-01&to=2020-07-02";
    assertThat(data.lines(query)).containsExactly("2020-07-01 [0.6] 1.0");
    assertThat(data.lines("var=precipitation&stat=sum&from=2020-07-02&to=2020-07-03"))
        .containsExactly("2020-07-02 [0.25] 0.9757");
    assertThat(data.run("var=precipitation&stat=sum&every=hour"))
        .map(row -> row.values()[0])
        .containsOnly(0d, 0.25);
  }

  @Test
  void aDailySummaryCoversItsDayWhenTheHoursBesideItShift() {
    data.add(HOURLY, "1T22:56=0 1T23:56=0 3T00:51=0 3T01:51=0").add("P24I", "2T23:59=0.60");
    assertThat(data.lines("var=precipitation&stat=sum&from=2020-03-02&to=2020-03-03"))
        .containsExactly("2020-03-02 [0.6] 1.0");
  }

  @Test
  void aZeroThatItsReportContradictsIsUnknown() {
    data.add(HOURLY, "1T10:53=0 1T11:53=0 1T12:53=0 1T13:53=0 1T14:53=0 1T15:53=0")
        .add(
            "raw_report[]!text",
            "1T10:53=KJFK_011053Z_RMK_AO2 1T11:53=KJFK_011153Z_RMK_AO2_PNO 1T12:53=KJFK_011253Z_10SM"
                + " 1T13:53=KJFK_011353Z_-RA 1T14:53=KJFK_011453Z_RMK_RAB05E20 1T15:53=EDDF_011553Z_CAVOK");
    assertThat(data.lines("var=precipitation&stat=sum,count"))
        .containsExactly("2020-03-01 [0.0, 2.0] 0.0833");
  }

  @Test
  void theMaximumOfANamedVariableDoesNotDependOnTheOtherStatistics() {
    data.add(HOURLY, "1T05:00=0.5 1T06:00=0.4 1T07:00=0.3");
    assertThat(data.run("var=P01I&stat=max").get(0).values()).containsExactly(0.5);
    assertThat(data.run("var=P01I&stat=max,sum").get(0).values()).containsExactly(0.5, 1.2, 1);
    assertThat(data.run("var=precipitation&stat=max").get(0).values()).containsExactly(1.2, 24);
  }

  @Test
  void theMaximumOfTracesIsATraceInEveryUnit() {
    data.add(HOURLY, "1T05:00=0 1T06:00=0.0001");
    for (String statistics : List.of("max", "max,sum")) {
      assertThat(data.run("var=P01I&units=source,P01I=m&stat=" + statistics).get(0).values()[0])
          .as(statistics)
          .isEqualTo(1e-7);
    }
  }

  @Test
  void anImpossibleAmountWithoutAStatedIntervalIsRemoved() {
    data.add(AMOUNT, "1T10:00=0 1T10:05=1 1T10:10=600 1T10:15=0");
    assertThat(data.run("var=precipitation").get(0).values()[0]).isEqualTo(1);
    assertThat(data.removedValues).isEqualTo(1);
    assertThat(data.run("var=precipitation&qc=keep").get(0).values()[0]).isEqualTo(601);
  }

  private double total(String label, String reports) {
    return data.add(label, reports)
        .run("var=precipitation&every=all&units=metric")
        .get(0)
        .values()[0];
  }

  @Test
  void aTraceIsMarkedAndDryMetarsCount() {
    data.add(HOURLY, "1T10:53=0.0001");
    data.add(
        "raw_report[]!text",
        "1T10:53=X_RMK_AO2_P0000 1T11:53=X_RMK_AO2 1T12:53=X_RMK_AO2 1T13:53=X_RMK_AO2_PNO 1T14:53=X_-RA_RMK_AO2");
    assertThat(data.lines("var=precipitation")).containsExactly("2020-03-01 [0.0, 1.0, 3.0] 0.125");
  }

  @Test
  void periodsBelowTheIntervalOfTheGaugeGetANotice() {
    data.add(AMOUNT, "1T08:00=0 1T09:00=2 1T10:00=0 1T11:00=1");
    assertThat(data.run("var=precipitation&every=10m")).isEmpty();
    assertThat(data.notices).singleElement().asString().contains("station n/S:", "longer period");
    for (String fitting :
        List.of("hour", "day", "all", "10m&from=2020-03-02", "10m&stat=long_sum")) {
      data.run("var=precipitation&every=" + fitting);
      assertThat(data.notices).as(fitting).isEmpty();
    }
  }

  @Test
  void madisAmountsOfAnUnknownPeriodGiveNoTotal() {
    data.add(AMOUNT, "1T08:10=1.8 1T08:20=1.8")
        .add("lwe_thickness_of_precipitation_amount_qc[]!text", "1T08:10=C 1T08:20=C");
    assertThat(data.run("var=precipitation")).isEmpty();
    assertThat(data.notices).singleElement().asString().contains("station n/S:", "MADIS");
    data.run("var=precipitation&from=2020-03-02");
    assertThat(data.notices).isEmpty();
  }

  @Test
  void amountsWithALetterOfAnotherSourceCount() {
    data.add(AMOUNT, "1T08:10=2 1T08:20=2")
        .add(
            "lwe_thickness_of_precipitation_amount_qc[]!text", "1T08:10=passed:G 1T08:20=passed:V");
    assertThat(data.run("var=precipitation&stat=sum").get(0).values()).containsExactly(4);
    assertThat(data.notices).isEmpty();
  }

  private void assertDayAloneAndInItsMonth(int day, double millimetres) {
    String date = "2020-03-%02d".formatted(day);
    for (String range :
        List.of(date + "&to=2020-03-%02d".formatted(day + 1), "2020-03-01&to=2020-04-01")) {
      assertThat(data.lines("var=precipitation&stat=sum&from=" + range))
          .as(range)
          .anyMatch(line -> line.startsWith(date + " [" + millimetres + "]"));
    }
  }

  @Test
  void aSummaryCorrectsItsDayAlthoughTheTotalRollsWeeksLater() {
    for (int hour = 0; hour < 24; hour++) {
      data.add(AMOUNT + "/3600s", "3T%02d:59=1".formatted(hour));
      data.add(AMOUNT + "/86400s", "20T%02d:00=0".formatted(hour));
    }
    data.add(AMOUNT + "/86400s", "3T23:59=30");

    assertDayAloneAndInItsMonth(3, 30);
  }

  @Test
  void theRoutineMinuteIsLearnedAgainAfterAnOutage() {
    for (int hour = 0; hour < 24; hour++) {
      data.add(AMOUNT + "/3600s", "3T%02d:30=0".formatted(hour));
    }
    data.add(AMOUNT + "/3600s", "20T10:20=1 20T10:53=3 20T11:53=2");

    assertDayAloneAndInItsMonth(20, 5);
  }

  @ParameterizedTest
  @CsvSource({"2020-04-04, 10", "2020-10-03, 10", "2020-04-04, 60", "2020-10-03, 60"})
  void hoursOfTheDayFollowAClockThatChangesByHalfAnHour(String date, int minutes) {
    ZoneId zone = ZoneId.of("Australia/Lord_Howe");
    var expected = new double[24];
    for (int i = 0; i < 2 * DAY / minutes; i++) {
      long end = Observations.micros(date) + i * minutes * Micros.MINUTE;
      data.add(Observations.STATION, end, AMOUNT + "/" + 60 * minutes + "s", "" + i % 7);
      expected[Micros.local(end - 1, zone).getHour()] += i % 7;
    }
    List<StatisticsRow> hours =
        data.run("var=precipitation&stat=sum&every=hour-of-day&zone=" + zone);
    assertThat(hours.stream().mapToDouble(row -> row.values()[0]).toArray())
        .containsExactly(expected);
  }

  @Test
  void hoursOfTheDayUseTheRecordedZoneOfACounter() {
    recordZone("America/Phoenix");
    data.add(LOCAL, "1T05:00=0 1T06:00=2 1T07:00=2 1T08:00=5 1T09:00=5");
    assertThat(data.run("var=precipitation&stat=sum&every=hour-of-day&zone=UTC"))
        .map(row -> row.values()[0])
        .containsExactly(2d, 0d, 5d, 0d);
  }

  @Test
  void aLateDailyReadingCounts() {
    data.add(AMOUNT + "/86400s", "2T07:00=0 3T08:30=10 4T07:00=25 5T07:00=0");
    for (String start : List.of("00:00", "07:00")) {
      assertThat(
              data.run("var=precipitation&every=month&stat=sum,max,days&day-starts=" + start)
                  .get(0)
                  .values())
          .containsExactly(35, 25, 2, 24);
    }
  }

  @Test
  void betterCoverageDoesNotHideRain() {
    data.add(HOURLY, "5T11:53=0.01 5T12:53=0.50 5T13:53=0.50").add("P24I", "5T11:53=0.01");
    assertThat(data.run("var=precipitation&every=month").get(0).values()[0]).isEqualTo(1.01);
  }

  @Test
  void morningReadingsWithGapsBelongToTheDayBefore() {
    assertThat(
            data.add(AMOUNT, "2T07:00=1 3T07:00=2 6T07:00=5")
                .lines("var=precipitation&stat=sum&day-starts=07:00"))
        .containsExactly("2020-03-01 [1.0] 1.0", "2020-03-02 [2.0] 1.0", "2020-03-05 [5.0] 1.0");
  }

  @Test
  void aDailyTableKeepsItsDates() {
    assertThat(
            data.add(AMOUNT, "1T00:00=1 2T00:00=2 5T00:00=5").lines("var=precipitation&stat=sum"))
        .containsExactly("2020-03-01 [1.0] 1.0", "2020-03-02 [2.0] 1.0", "2020-03-05 [5.0] 1.0");
  }

  @Test
  void rainIsNotRepeatedByAnotherVariableOnTheNextDay() {
    data.add(HOURLY, "1T20:53=0.50").add("P24I", "2T12:00=0.50 5T12:00=0.20");
    assertThat(data.run("var=precipitation"))
        .map(row -> row.period() + " " + row.values()[0] + " " + row.basis())
        .containsExactly(
            "2020-03-01 0.5 lwe_thickness_of_precipitation_amount_1h",
            "2020-03-02 0.0 lwe_thickness_of_precipitation_amount_1d",
            "2020-03-05 0.2 lwe_thickness_of_precipitation_amount_1d");
  }

  @Test
  void anAmountOverSeveralDaysCountsOnlyForLongerPeriods() {
    data.add(GAUGE, "2T00:00=10 6T00:00=50 7T00:00=51");
    assertThat(data.lines("var=precipitation&stat=sum")).containsExactly("2020-03-06 [1.0] 1.0");
    assertThat(data.lines("var=precipitation&stat=sum&every=month"))
        .containsExactly("2020-03 [41.0] 0.1613");
  }

  /**
   * A console that resets at 10:30 showed that last four days ago, and now resets in rain without a
   * fall.
   */
  @Test
  void theHourOfAResetOutlastsDryDays() {
    for (int minute = 0; minute <= 8 * DAY; minute += 10) {
      int since = minute - 630;
      String reading =
          since > DAY - 300 && since <= DAY
              ? "1"
              : since > 5 * DAY - 300 && since <= 5 * DAY
                  ? "2"
                  : since > 5 * DAY && since <= 6 * DAY ? "2.6" : "0";
      data.add(Observations.STATION, START + minute * 60_000_000L, LOCAL, reading);
    }
    assertThat(
            data.lines("var=precipitation&stat=sum,doubt&zone=UTC&from=2020-01-06&to=2020-01-08"))
        .containsExactly("2020-01-06 [4.6, 2.0] 1.0", "2020-01-07 [0.0, NaN] 1.0");
  }

  @Test
  void aLoggersAmountsThatOverlapAtAClockChangeAllCount() {
    data.add(
        AMOUNT + "/7200s",
        "1T19:00=0 1T21:00=0 1T23:00=1 2T01:00=0.4 2T02:00=0.4 2T04:00=0.6 2T06:00=4.2");
    assertThat(data.run("var=precipitation&stat=sum&from=2020-03-02").get(0).values())
        .containsExactly(5.6);
  }

  @Test
  void amountsThatComeFasterThanTheirIntervalAllCount() {
    data.add(
        AMOUNT + "/1800s",
        "1T09:15=0 1T09:30=0 1T09:45=0 1T10:00=1 1T10:15=6 1T10:30=0 1T10:45=4 1T11:00=2 1T11:15=0 1T11:30=7");
    StatisticsRow day = data.run("var=precipitation&stat=sum").get(0);
    assertThat(day.values()).containsExactly(20);
    assertThat(day.basis()).endsWith("doubtful");
  }
}
