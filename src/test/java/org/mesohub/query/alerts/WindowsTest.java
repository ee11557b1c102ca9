package org.mesohub.query.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.query.alerts.Readings.Reading;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.overview.Health;
import org.mesohub.weather.statistics.WindowTotals;

class WindowsTest {
  private static final long STEP = 300_000_000L;
  private static final String ZONE = "America/Denver";
  private GaugeRecord gauges = GaugeRecord.NONE;
  private static final long MIDNIGHT =
      Instant.parse("2024-06-01T06:00:00Z").getEpochSecond() * 1_000_000;
  private static final StationKey KEY = new StationKey("n", "A");
  private static final int NONE = -1;

  /** Tenths of a millimetre that fell in each 5 minutes. */
  private final int[] rain = new int[900];

  private long maintenanceEnd = Long.MIN_VALUE;

  /** A kind of report: its value in each row, or {@link #NONE}. */
  private record Kind(String variable, int seconds, IntUnaryOperator tenths) {}

  private final Kind increments = new Kind(PlainNames.PRECIPITATION, 0, row -> rain[row]);
  private final Kind counter =
      new Kind(PlainNames.SINCE_LOCAL_MIDNIGHT, 0, row -> fell(row, (row + 287) % 288 + 1));
  private final Kind running =
      new Kind("precipitation_gauge_total", 0, row -> 1_000 + fell(row, row));

  private Kind fixed(int steps, int every) {
    return new Kind(
        PlainNames.PRECIPITATION, steps * 300, row -> row % every == 0 ? fell(row, steps) : NONE);
  }

  private int fell(int row, int steps) {
    return Arrays.stream(rain, Math.max(0, row - steps + 1), row + 1).sum();
  }

  /** The reading of a condition when a row is the newest; null unless that row decides it. */
  private Reading read(String when, int last, List<Kind> kinds) {
    int rows = last + 1;
    var vectors = new ArrayList<ColumnVector>();
    for (Kind kind : kinds) {
      long[] digits = IntStream.range(0, rows).map(kind.tenths).asLongStream().toArray();
      var states = new byte[rows];
      for (int row = 0; row < rows; row++) {
        states[row] = digits[row] == NONE ? CellState.ABSENT : 1;
      }
      vectors.add(
          new ColumnVector.Decimals(
              Column.decimal(kind.variable, kind.seconds, "mm"), rows, states, digits));
    }
    long[] times = LongStream.range(0, rows).map(row -> MIDNIGHT + row * STEP).toArray();
    long now = times[last];
    var rule = Rules.of("when: " + when);
    var totals =
        new WindowTotals(
            rule.condition().variable(),
            Selection.ALL.withRange(new TimeRange(now, now + 1)),
            rule.window().toNanos() / 1_000,
            key -> ZONE,
            key -> gauges);
    totals
        .rows(vectors.stream().map(ColumnVector::column).toList())
        .accept(new ObservationBatch(rows, List.of(KEY), new int[rows], times, vectors));
    var station =
        new Health(
            KEY, "", now, STEP, null, false, "", now, maintenanceEnd, ZONE, 0, null, 0, gauges);
    var latest = new HashMap<StationKey, Reading>();
    var position = new Readings.Position(rule, new Progress(now, Map.of()), Set.of(), now);
    new Readings(position, rule.condition(), Map.of(KEY, station), latest).add(totals);
    return latest.get(KEY);
  }

  @Test
  void every_kind_of_gauge_gives_the_rain_that_fell_up_to_its_newest_report() {
    for (int seed = 0; seed < 60; seed++) {
      var random = new Random(seed);
      boolean wet = false;
      for (int row = 1; row < rain.length; row++) {
        wet ^= random.nextInt(15) == 0;
        rain[row] = wet ? random.nextInt(55) : 0;
      }
      int last = 570 + random.nextInt(seed % 2 == 0 ? 24 : 300); // half of them near midnight
      int steps = List.of(3, 12, 36, 288).get(random.nextInt(4));
      var gauges =
          new ArrayList<>(
              List.of(
                  List.of(increments),
                  List.of(fixed(1, 1)),
                  List.of(counter),
                  List.of(running),
                  List.of(fixed(steps, 1)),
                  List.of(counter, fixed(12, 1)),
                  List.of(counter, running),
                  List.of(increments, fixed(12, 12), fixed(288, 288), counter)));
      if (last % 3 == 0) {
        gauges.add(List.of(fixed(3, 3)));
      }
      for (List<Kind> kinds : gauges) {
        Reading reading = read("rain >= 0 in " + 5 * steps + "m", last, kinds);
        assertThat(reading == null ? NONE : Double.parseDouble(reading.value().text()))
            .as("seed %d, gauge %d", seed, gauges.indexOf(kinds))
            .isCloseTo(fell(last, steps) / 10.0, within(1e-3));
      }
    }
  }

  @Test
  void a_total_with_a_gap_can_exceed_a_threshold_but_not_stay_below_one() {
    Arrays.fill(rain, 10);
    var gappy =
        List.of(new Kind(PlainNames.PRECIPITATION, 300, row -> row % 4 == 1 ? NONE : rain[row]));
    assertThat(read("rain > 8 mm in 1h", 600, gappy).holds()).isTrue();
    assertThat(read("rain < 8 mm in 1h", 600, gappy).holds()).isFalse();
    assertThat(read("rain < 13 mm in 1h", 600, gappy)).isNull();
    assertThat(read("rain < 13 mm in 1h", 600, List.of(increments)).holds()).isTrue();
  }

  @Test
  void a_report_is_not_divided() {
    Arrays.fill(rain, 10);
    assertThat(read("rain > 1 mm in 1h", 576, List.of(fixed(72, 72)))).isNull();
    assertThat(read("rain > 11 mm in 90m", 576, List.of(fixed(12, 12))).holds()).isTrue();
    assertThat(read("rain > 13 mm in 90m", 576, List.of(fixed(12, 12)))).isNull();
    assertThat(read("rain > 24 mm in 90m", 576, List.of(fixed(12, 12))).holds()).isFalse();
  }

  @Test
  void a_special_report_counts_at_once_and_only_once() {
    Arrays.fill(rain, 588, 612, 10);
    var metar =
        List.of(
            new Kind(
                PlainNames.PRECIPITATION,
                3_600,
                row ->
                    row % 12 == 11 || row == 603 || row == 607 ? fell(row, row % 12 + 1) : NONE));
    assertThat(read("rain > 0 in 3h", 607, metar).value().text()).isEqualTo("20.0");
    assertThat(read("rain > 0 in 3h", 611, metar).value().text()).isEqualTo("24.0");
  }

  @Test
  void a_total_that_equals_the_threshold_in_another_unit_does_not_exceed_it() {
    Arrays.fill(rain, 300, 554, 1);
    assertThat(read("rain >= 1 in in 24h", 560, List.of(increments)).holds()).isTrue();
    assertThat(read("rain > 1 in in 24h", 560, List.of(increments)).holds()).isFalse();
  }

  @Test
  void a_rolling_total_does_not_repeat_the_hour_before() {
    Arrays.fill(rain, 10);
    var rolling = List.of(fixed(12, 1));
    assertThat(read("rain > 0 in 1h", 601, rolling).value().text()).isEqualTo("12.0");
    assertThat(read("rain > 0 in 3h", 601, rolling).value().text()).isEqualTo("36.0");
    assertThat(read("rain > 10 in 30m", 602, rolling)).isNull();
  }

  @Test
  void rain_that_was_tipped_during_maintenance_fires_nothing() {
    Arrays.fill(rain, 598, 601, 130);
    rain[602] = 20;
    maintenanceEnd = MIDNIGHT + 600 * STEP - STEP / 2;
    for (Kind kind : List.of(increments, counter, running, fixed(1, 1))) {
      assertThat(read("rain > 1 in 1h", 599, List.of(kind)).holds()).isFalse();
      assertThat(read("rain > 1 in 1h", 603, List.of(kind)).value().text()).isEqualTo("2.0");
      assertThat(read("rain < 9 in 1h", 603, List.of(kind)).holds()).isFalse();
    }
  }

  /**
   * Five-minute readings of a running total after three level days; the condition when each is the
   * newest.
   */
  private List<String> downpour(int level, int... tenths) {
    int first = 864;
    Kind gauge =
        new Kind(
            "precipitation_gauge_total",
            0,
            row -> row < first - 288 ? level : tenths[Math.max(0, row - first)]);
    return IntStream.range(0, tenths.length)
        .mapToObj(i -> read("rain > 30 mm in 1h", first + i, List.of(gauge)))
        .map(reading -> reading == null ? "waits" : reading.holds() ? reading.value().text() : "no")
        .toList();
  }

  @Test
  void the_first_storm_of_a_new_or_reset_gauge_fires() {
    for (int level : new int[] {0, 80}) {
      assertThat(downpour(level, 0, 90, 170, 240, 300, 340))
          .containsExactly("no", "waits", "no", "no", "no", "34.0");
    }
  }

  @Test
  void a_storm_across_a_declared_wrap_fires() {
    gauges =
        new GaugeRecord(
            new TreeMap<>(
                Map.of(
                    "rain_gauge_total",
                    new TreeMap<>(Map.of(Long.MIN_VALUE, "tipping, wrap 100 mm")))),
            List.of());
    assertThat(downpour(850, 850, 940, 20, 90, 150, 190)).endsWith("no", "34.0");
  }

  @Test
  void a_step_that_looks_like_a_spike_waits_for_the_next_reading() {
    assertThat(downpour(4_123, 4_123, 4_891, 4_123)).containsExactly("no", "waits", "no");
    assertThat(downpour(4_123, 4_123, 4_891, 4_895)).containsExactly("no", "waits", "77.2");
  }

  @Test
  void a_false_reading_that_is_repeated_fires_nothing() {
    assertThat(downpour(4_123, 4_123, 4_891, 4_891, 4_891, 4_123)).containsOnly("no", "waits");
    assertThat(downpour(4_123, 4_123, 4_891, 4_891, 4_895)).endsWith("77.2");
  }
}
