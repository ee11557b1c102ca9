package org.mesohub.weather.statistics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.Seeds;
import org.mesohub.observation.Day;

/** True weather, as any mix of a logger's tables reports it. Times are minutes from its start. */
@Tag("long")
class MixedTablesTest {
  private static final int DAY = 1_440;
  private static final int MINUTES = 16 * DAY;
  private static final ZoneOffset ZONE = ZoneOffset.ofHours(-6);
  private static final LocalDateTime START = LocalDateTime.of(2020, 6, 1, 0, 0);
  private static final long START_MICROS = START.toEpochSecond(ZONE) * 1_000_000;
  private static final List<String> SERIES =
      List.of(
          "precipitation", "air_temperature.max", "air_temperature.min", "wind_speed_of_gust.max");

  /**
   * @param offset of its rows from midnight
   * @param lost the times of the rows that it lacks
   */
  private record Table(int step, int offset, IntPredicate lost) {}

  /** In tenths, by minute. */
  private final int[] rain = new int[MINUTES];

  private final int[] temperature = new int[MINUTES];
  private final int[] gust = new int[MINUTES];

  private void makeWeather(Random random) {
    boolean isWet = false;
    double level = 0;
    for (int minute = 0; minute < MINUTES; minute++) {
      isWet ^= random.nextInt(isWet ? 120 : 700) == 0;
      level += random.nextGaussian() * 2 - level / 2_000;
      rain[minute] = isWet ? random.nextInt(4) : 0;
      temperature[minute] = (int) (100 + level - 60 * Math.cos((minute - 240) * 2 * Math.PI / DAY));
      gust[minute] = random.nextInt(random.nextInt(300) == 0 ? 300 : 80);
    }
  }

  private double truth(String series, int from, int to) {
    IntSummaryStatistics values =
        Arrays.stream(
                series.equals("precipitation")
                    ? rain
                    : series.startsWith("air") ? temperature : gust,
                from,
                to)
            .summaryStatistics();
    return (series.equals("precipitation")
            ? values.getSum()
            : series.endsWith("max") ? values.getMax() : values.getMin())
        / 10.0;
  }

  private static Table table(Random random, int step) {
    int outage = random.nextInt(MINUTES);
    int length = random.nextBoolean() ? 0 : random.nextInt(3 * DAY);
    int single = random.nextInt(MINUTES / step) * step;
    int offset = step == DAY && random.nextInt(3) == 0 ? 420 : 0;
    return new Table(
        step, offset, end -> end == single || (end > outage && end <= outage + length));
  }

  private Observations load(List<Table> tables) {
    List<String> labels =
        List.of(
            "lwe_thickness_of_precipitation_amount[mm]",
            "air_temperature_maximum[Cel]",
            "air_temperature_minimum[Cel]",
            "wind_speed_of_gust[m/s]");
    var data = new Observations();
    data.batchRows = 500;
    data.nowMicros = START_MICROS + 1_000 * Day.MICROS;
    for (Table table : tables) {
      for (int end = table.offset + table.step; end <= MINUTES; end += table.step) {
        for (int i = 0; i < labels.size() && !table.lost.test(end); i++) {
          data.add(
              Observations.STATION,
              START_MICROS + end * 60_000_000L,
              labels.get(i) + "/" + 60 * table.step + "s",
              "" + truth(SERIES.get(i), end - table.step, end));
        }
      }
    }
    return data;
  }

  /** By series and period: whether the result is complete, in which case it must be true. */
  private Map<String, Boolean> check(List<StatisticsRow> rows, String request) {
    var isComplete = new TreeMap<String, Boolean>();
    for (StatisticsRow row : rows) {
      int start = (int) ((row.range().fromMicros() - START_MICROS) / 60_000_000);
      int end = (int) ((row.range().toMicros() - START_MICROS) / 60_000_000);
      double value =
          row.values()[
              row.variable().equals("precipitation") ? 0 : row.variable().endsWith("max") ? 1 : 2];
      isComplete.put(row.variable() + " " + start + " " + end, row.coverage() == 1);
      if (row.coverage() == 1) {
        assertThat(value)
            .as("%s: %s", request, Observations.texts(List.of(row)))
            .isCloseTo(truth(row.variable(), start, end), within(1e-6));
      }
    }
    return isComplete;
  }

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("seeds", Seeds.count(10, 40)));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aResultIsTrueOrSaysWhatIsMissingAndAFurtherTableNeverMakesItWorse(int seed) {
    var random = new Random(seed);
    makeWeather(random);
    var tables = new ArrayList<>(List.of(table(random, 10), table(random, 60), table(random, DAY)));
    Collections.shuffle(tables, random);
    List<Observations> mixes =
        IntStream.rangeClosed(1, 3).mapToObj(count -> load(tables.subList(0, count))).toList();
    int complete = 0;
    for (int question = 0; question < 4; question++) {
      // A day that starts an hour from a daily table's is taken for the same one, on summer time.
      int dayStart = 60 * List.of(0, 0, 7, 9 + random.nextInt(14)).get(question);
      boolean isCut = question % 2 == 1;
      int from = (2 + random.nextInt(3)) * DAY + (isCut ? 60 * random.nextInt(24) : dayStart);
      int to = from + (1 + random.nextInt(8)) * DAY + (isCut ? 60 * random.nextInt(24) : 0);
      String request =
          "stat=sum,max,min&var=%s&zone=-06:00&day-starts=%02d:00&every=%s&from=%s&to=%s"
              .formatted(
                  String.join(",", SERIES),
                  dayStart / 60,
                  random.nextBoolean() ? "day" : "all",
                  START.plusMinutes(from),
                  START.plusMinutes(to));
      Map<String, Boolean> before = Map.of();
      for (Observations data : mixes) {
        data.tables = null;
        List<StatisticsRow> rows = data.run(request);
        Map<String, Boolean> after = check(rows, request);
        before.forEach((period, was) ->
            assertThat(after.getOrDefault(period, false) || !was)
                .as("%s: %s", request, period)
                .isTrue());
        before = after;
        complete += Collections.frequency(after.values(), true);

        data.tables = random;
        assertThat(Observations.texts(data.run(request)))
            .as(request)
            .isEqualTo(Observations.texts(rows));
      }
    }
    assertThat(complete).isPositive();
    assertThat(mixes.stream().mapToInt(data -> data.storedSpans).sum()).isPositive();
  }
}
