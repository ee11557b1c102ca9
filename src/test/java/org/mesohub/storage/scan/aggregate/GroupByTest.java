package org.mesohub.storage.scan.aggregate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Decimal;

/** Partial aggregates of random batches, merged, against sums of BigDecimals over lists. */
class GroupByTest {
  private static final long BUCKET = 100;
  private static final long LARGEST = 999_999_999_999_999_999L;

  private record Row(String station, long time, long unscaled, byte state) {
    BigDecimal value() {
      return BigDecimal.valueOf(unscaled, CellState.scale(state));
    }
  }

  private static final class Partial {
    final TextKey station = new TextKey();
    final TimeKey time = new TimeKey(micros -> Math.floorDiv(micros, BUCKET));
    final GroupBy groups = new GroupBy(List.of(station, time));
    final Sums sums = new Sums();
    final Directions directions = new Directions();
    final List<Extremes> extremes = List.of(Extremes.minimum(), Extremes.maximum());

    void add(List<Row> rows) {
      List<String> ids = rows.stream().map(Row::station).distinct().toList();
      long[] times = rows.stream().mapToLong(Row::time).toArray();
      long[] values = rows.stream().mapToLong(Row::unscaled).toArray();
      var states = new byte[rows.size()];
      for (int row = 0; row < states.length; row++) {
        states[row] = rows.get(row).state;
      }
      station.read(
          rows.stream().mapToInt(row -> ids.indexOf(row.station)).toArray(),
          ids.toArray(String[]::new));
      time.read(times);
      for (int from = 0, to; from < rows.size(); from = to) {
        to = groups.runEnd(from, rows.size());
        int group = groups.group(from);
        sums.add(group, states, values, from, to);
        directions.add(group, states, values, from, to);
        for (Extremes one : extremes) {
          int row = one.best(states, values, from, to);
          if (row >= 0) {
            one.offer(group, values[row], states[row], times[row]);
          }
        }
      }
    }
  }

  private static List<Row> batch(Random random, boolean huge) {
    var rows = new ArrayList<Row>();
    int scales = random.nextBoolean() ? 1 : huge ? CellState.SCALE_MAX + 1 : 3;
    long sign = random.nextBoolean() ? 1 : -1;
    for (int runs = random.nextInt(8); runs > 0; runs--) {
      String station = "S" + random.nextInt(12);
      long time = random.nextInt(600) - 300;
      for (int length = random.nextInt(60); length > 0; length--) {
        time += random.nextInt(9) - 2;
        long value = huge ? sign * (LARGEST - random.nextInt(3)) : 10L * (random.nextInt(7) - 3);
        int state = CellState.of(random.nextInt(9) == 0, value, random.nextInt(scales));
        rows.add(new Row(station, time, value, (byte) (random.nextInt(4) == 0 ? -2 : state)));
      }
    }
    return rows;
  }

  @Test
  void resultsAreExact() {
    for (long seed = 0; seed < 400; seed++) {
      var random = new Random(seed);
      boolean huge = seed % 2 == 0;
      var expected =
          new TreeMap<Row, List<Row>>(
              Comparator.comparing(Row::station)
                  .thenComparingLong(row -> Math.floorDiv(row.time, BUCKET)));
      var all = new Partial();
      for (int batches = random.nextInt(10); batches > 0; batches--) {
        List<Row> rows = batch(random, huge);
        all.add(rows);
        rows.forEach(row -> expected.computeIfAbsent(row, key -> new ArrayList<>()).add(row));
      }

      int[] order = all.groups.sorted();
      assertThat(order).as("seed %d", seed).hasSize(expected.size());
      int position = 0;
      for (List<Row> rows : expected.values()) {
        List<Row> present = rows.stream().filter(row -> row.state >= 0).toList();
        check("seed " + seed, all, order[position++], present, huge);
      }
    }
  }

  private static void check(String seed, Partial all, int group, List<Row> rows, boolean huge) {
    BigDecimal sum = rows.stream().map(Row::value).reduce(BigDecimal.ZERO, BigDecimal::add);
    assertThat(all.sums.count(group)).as(seed).isEqualTo(rows.size());
    assertThat(all.sums.sum(group)).as(seed).isEqualByComparingTo(sum);
    if (rows.isEmpty()) {
      assertThat(all.extremes.get(0).value(group)).as(seed).isNull();
      assertThat(all.directions.mean(group)).as(seed).isNaN();
      return;
    }
    assertThat(all.sums.mean(group, MathContext.DECIMAL64))
        .as(seed)
        .isEqualByComparingTo(sum.divide(BigDecimal.valueOf(rows.size()), MathContext.DECIMAL64));
    for (int i = 0; i < 2; i++) {
      int sign = 2 * i - 1;
      Row best =
          rows.stream()
              .reduce((a, b) -> sign * Integer.signum(b.value().compareTo(a.value())) >= 0 ? b : a)
              .orElseThrow();
      Extremes extremes = all.extremes.get(i);
      assertThat(extremes.value(group)).as(seed).isEqualTo(new Decimal(best.unscaled, best.state));
      assertThat(extremes.timeMicros(group)).as(seed).isEqualTo(best.time);
    }
    if (!huge) {
      double[] angles =
          rows.stream().mapToDouble(row -> Math.toRadians(row.value().doubleValue())).toArray();
      double east = Arrays.stream(angles).map(Math::sin).sum();
      double north = Arrays.stream(angles).map(Math::cos).sum();
      double mean = Math.toDegrees(Math.atan2(east, north));
      // A mean within 1e-6 degrees of north is north.
      assertThat(Math.IEEEremainder(all.directions.mean(group) - mean, 360))
          .as(seed)
          .isCloseTo(0, within(Math.abs(mean) < 1e-6 ? 1e-6 : 1e-9));
    }
  }
}
