package org.mesohub.weather.statistics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.observation.StationKey;

/** Every statistic of irregular series against a computation from lists. */
@Tag("long")
class StatisticsOracleTest {
  private static final List<String> ZONES =
      List.of(
          "UTC",
          "America/Denver",
          "America/Sao_Paulo",
          "Australia/Lord_Howe",
          "Asia/Kathmandu",
          "Pacific/Apia");
  private static final List<String> PERIODS = List.of("day", "week", "month", "year", "all");

  private record Sample(
      long time, LocalDate date, double fahrenheit, double knots, double degrees) {
    double celsius() {
      return (fahrenheit - 32) / 1.8;
    }
  }

  static IntStream seeds() {
    return IntStream.range(0, 30);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void matchesTheOracle(int seed) {
    var random = new Random(seed);
    ZoneId zone = ZoneId.of(ZONES.get(seed % ZONES.size()));
    String every = PERIODS.get(seed % PERIODS.size());
    int dayStart = random.nextBoolean() ? 0 : 7;
    var data = new Observations();
    data.batchRows = 1 + random.nextInt(300);
    data.bufferBytes = 1 << random.nextInt(16);
    data.byStation = random.nextBoolean();
    data.threads = 1 + data.batchRows % 4;
    var groups = new TreeMap<String, List<Sample>>();
    for (String id : List.of("A", "B")) {
      var station = new StationKey("n", id);
      long end = Observations.micros("2012-04-20");
      for (long time = Observations.micros("2011-09-20");
          time < end;
          time += 900_000_000L * (1 + random.nextInt(random.nextInt(99) == 0 ? 999 : 20))) {
        LocalDate date =
            Instant.ofEpochMilli(time / 1_000)
                .atZone(zone)
                .toLocalDateTime()
                .minusHours(dayStart)
                .toLocalDate();
        var sample =
            new Sample(
                time, date, random.nextInt(230) / 2.0, random.nextInt(9), random.nextInt(361));
        data.add(
            station,
            time,
            id.equals("A") ? "TMPF" : "air_temperature[[degF]]!float32",
            "" + sample.fahrenheit + "0".repeat(random.nextInt(2)));
        data.add(station, time, "SKNT", "" + sample.knots);
        data.add(station, time, "DRCT", "" + sample.degrees);
        if (!date.isBefore(LocalDate.of(2011, 9, 28)) && date.isBefore(LocalDate.of(2012, 4, 9))) {
          groups
              .computeIfAbsent(id + " " + label(every, date), absent -> new ArrayList<>())
              .add(sample);
        }
      }
    }
    String query =
        "from=2011-09-28&to=2012-04-09&every=%s&zone=%s&day-starts=%d:00"
            .formatted(every, zone, dayStart);
    compare(
        data.run(
            query
                + "&var=TMPF&units=metric&base=15&min-coverage=0&stat=min,max,mean,count,std,median,p90,min_time,max_time,days,mean_min,mean_max,hdd,cdd"),
        groups,
        StatisticsOracleTest::temperature);
    compare(
        data.run(query + "&var=wind&stat=vector_speed,vector_direction,rose&sectors=4"),
        groups,
        StatisticsOracleTest::wind);
    compare(
        data.run(query + "&var=DRCT&stat=mean"),
        groups,
        all -> new double[] {direction(all, one -> Math.signum(one.knots))});
  }

  private static String label(String every, LocalDate date) {
    return switch (every) {
      case "day" -> date.toString();
      case "week" -> date.minusDays(date.getDayOfWeek().ordinal()).toString();
      case "month" -> YearMonth.from(date).toString();
      case "year" -> "" + date.getYear();
      default -> "all";
    };
  }

  private static void compare(
      List<StatisticsRow> rows,
      Map<String, List<Sample>> groups,
      Function<List<Sample>, double[]> oracle) {
    assertThat(rows)
        .map(row -> row.station().station() + " " + row.period())
        .containsExactlyElementsOf(groups.keySet());
    for (StatisticsRow row : rows) {
      double[] expected = oracle.apply(groups.get(row.station().station() + " " + row.period()));
      assertThat(row.values()).hasSameSizeAs(expected);
      for (int i = 0; i < expected.length; i++) {
        assertThat(row.values()[i])
            .as("%s, statistic %d", row, i)
            .isCloseTo(expected[i], within(1e-6));
      }
    }
  }

  private static double[] temperature(List<Sample> all) {
    double[] sorted = all.stream().mapToDouble(Sample::celsius).sorted().toArray();
    int n = sorted.length;
    double mean = Arrays.stream(sorted).sum() / n;
    var days =
        all.stream()
            .collect(
                Collectors.groupingBy(Sample::date, Collectors.summarizingDouble(Sample::celsius)))
            .values();
    var several = days.stream().filter(day -> day.getCount() > 1).toList();
    double known = several.isEmpty() ? Double.NaN : 1;
    return new double[] {
      sorted[0],
      sorted[n - 1],
      mean,
      n,
      Math.sqrt(Arrays.stream(sorted).map(x -> (x - mean) * (x - mean)).sum() / (n - 1)),
      (sorted[n / 2] + sorted[(n - 1) / 2]) / 2,
      sorted[9 * (n - 1) / 10] * (10 - 9 * (n - 1) % 10) / 10
          + sorted[(9 * (n - 1) + 9) / 10] * (9 * (n - 1) % 10) / 10,
      all.stream().filter(one -> one.celsius() == sorted[0]).findFirst().orElseThrow().time,
      all.stream().filter(one -> one.celsius() == sorted[n - 1]).findFirst().orElseThrow().time,
      days.size(),
      several.stream().mapToDouble(day -> day.getMin()).sum() / several.size(),
      several.stream().mapToDouble(day -> day.getMax()).sum() / several.size(),
      known
          * several.stream()
              .mapToDouble(day -> Math.max(0, 15 - (day.getMin() + day.getMax()) / 2))
              .sum(),
      known
          * several.stream()
              .mapToDouble(day -> Math.max(0, (day.getMin() + day.getMax()) / 2 - 15))
              .sum()
    };
  }

  private static double[] wind(List<Sample> all) {
    var values = new double[7];
    values[0] =
        Math.hypot(component(all, Sample::knots, 0), component(all, Sample::knots, 90))
            / all.size();
    values[1] = direction(all, Sample::knots);
    all.forEach(one -> values[one.knots == 0 ? 2 : 3 + ((int) one.degrees + 45) / 90 % 4]++);
    return values;
  }

  private static double component(List<Sample> all, ToDoubleFunction<Sample> weight, int axis) {
    return all.stream()
        .mapToDouble(
            one -> weight.applyAsDouble(one) * Math.cos(Math.toRadians(one.degrees - axis)))
        .sum();
  }

  private static double direction(List<Sample> all, ToDoubleFunction<Sample> weight) {
    double east = component(all, weight, 90);
    double north = component(all, weight, 0);
    double degrees = Math.toDegrees(Math.atan2(east, north));
    return Math.hypot(east, north) < 1e-9 ? Double.NaN : degrees + (degrees < 1e-9 ? 360 : 0);
  }
}
