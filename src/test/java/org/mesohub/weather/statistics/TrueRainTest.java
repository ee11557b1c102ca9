package org.mesohub.weather.statistics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.Seeds;
import org.mesohub.observation.station.GaugeRecord;

/** Totals of every kind of gauge are the rain that fell, or say that they may not be. */
class TrueRainTest {
  private final Observations data = new Observations();

  static Stream<Arguments> gauges() {
    return Stream.of(TrueRain.Kind.values())
        .flatMap(kind ->
            IntStream.range(0, Seeds.count(3, 60)).mapToObj(seed -> Arguments.of(kind, seed)));
  }

  private TrueRain add(TrueRain.Kind kind, int seed, boolean disturbed) {
    var rain = new TrueRain(kind, seed, disturbed);
    rain.reports.forEach((minute, tenths) ->
        data.add(
            Observations.STATION,
            TrueRain.time(minute).toEpochMilli() * 1_000,
            kind.label,
            "" + tenths / 10.0));
    var kinds = new TreeMap<String, NavigableMap<Long, String>>();
    if (!kind.declaration.isEmpty()) {
      kinds.put(kind.attribute(), new TreeMap<>(Map.of(Long.MIN_VALUE, kind.declaration)));
    }
    data.stations.add(
        new StationFacts(
            Observations.STATION,
            "UTC",
            Double.NaN,
            0,
            0,
            List.of(),
            false,
            new TreeMap<>(),
            new GaugeRecord(kinds, List.of())));
    data.batchRows = 500;
    return rain;
  }

  private List<StatisticsRow> days(int from, int to, String options) {
    return data.run(
        "var=precipitation&zone=UTC&from=%s&to=%s&%s"
            .formatted(TrueRain.FIRST.plusDays(from), TrueRain.FIRST.plusDays(to), options));
  }

  private static int day(StatisticsRow row) {
    return (int) ChronoUnit.DAYS.between(TrueRain.FIRST, LocalDate.parse(row.period()));
  }

  private static String text(StatisticsRow row) {
    return row.period() + Arrays.toString(row.values()) + row.coverage() + row.basis();
  }

  @ParameterizedTest
  @MethodSource("gauges")
  void anUndisturbedGaugeIsTrueAndHasNoDoubts(TrueRain.Kind kind, int seed) {
    TrueRain rain = add(kind, seed, false);
    assertThat(days(1, TrueRain.DAYS, "stat=sum"))
        .hasSize(TrueRain.DAYS - 1)
        .allSatisfy(row -> {
          assertThat(row.values()[0])
              .as(row.period())
              .isCloseTo(rain.millimetres(day(row), day(row) + 1), within(rain.tolerance()));
          assertThat(row.coverage()).as(row.period()).isEqualTo(1);
        });
    assertThat(data.notices).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("gauges")
  void aDayIsTrueOrMarkedAndTheSameInEveryRange(TrueRain.Kind kind, int seed) {
    TrueRain rain = add(kind, seed, true);
    List<StatisticsRow> all = days(1, TrueRain.DAYS, "stat=sum,doubt,long_sum");
    List<StatisticsRow> unmarked =
        all.stream()
            .filter(row -> row.coverage() == 1 && !row.basis().contains("doubtful"))
            .toList();
    assertThat(unmarked).hasSizeGreaterThan(TrueRain.DAYS / 8);
    for (StatisticsRow row : unmarked) {
      int day = day(row);
      assertThat(row.values()[0])
          .as(() -> row.period() + " of " + rain.changes(day))
          .isCloseTo(rain.millimetres(day, day + 1), within(rain.tolerance(day)));
    }

    var alone = new ArrayList<String>();
    IntStream.range(1, TrueRain.DAYS)
        .forEach(day ->
            days(day, day + 1, "stat=sum,doubt,long_sum").forEach(row -> alone.add(text(row))));
    assertThat(alone).containsExactlyElementsOf(all.stream().map(TrueRainTest::text).toList());

    double withLeftOver =
        all.stream()
            .flatMapToDouble(row -> DoubleStream.of(row.values()[0], row.values()[2]))
            .filter(Double::isFinite)
            .sum();
    assertThat(days(1, TrueRain.DAYS, "stat=sum&every=all").get(0).values()[0])
        .isCloseTo(withLeftOver, within(1e-5));
  }
}
