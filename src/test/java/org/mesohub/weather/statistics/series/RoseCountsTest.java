package org.mesohub.weather.statistics.series;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.weather.statistics.WindRose;

class RoseCountsTest {
  private static DoubleStream circle(double step) {
    return IntStream.rangeClosed(1, (int) (360 / step)).mapToDouble(i -> i * step);
  }

  private static double[] cells(RoseCounts counts, WindRose rose) {
    return IntStream.range(0, rose.cells()).mapToDouble(counts::count).toArray();
  }

  private static double[] rose(int sectors, DoubleStream directions) {
    var rose = new WindRose(sectors, List.of());
    var counts = new RoseCounts(rose);
    directions.forEach(degrees -> counts.add(degrees, 1));
    return cells(counts, rose);
  }

  @Test
  void evenWindsGiveAnEvenRose() {
    assertThat(rose(16, circle(10))).containsOnly(2.25);
    assertThat(rose(8, circle(10))).containsOnly(4.5);
    assertThat(rose(36, circle(10))).containsOnly(1);
    assertThat(rose(16, circle(5))).containsOnly(4.5);
    assertThat(rose(16, circle(22.5).map(Math::floor))).containsOnly(1);
    assertThat(rose(36, circle(45))).containsOnly(new double[] {8 / 36.0}, within(1e-12));
  }

  @Test
  void compassPointsOnABorderAreShared() {
    assertThat(rose(8, DoubleStream.generate(() -> 23).limit(8))).startsWith(4, 4, 0);
    assertThat(rose(4, DoubleStream.generate(() -> 45).limit(8))).containsExactly(4, 4, 0, 0);
  }

  @Test
  void wholeDegreesAndTheCentresOfSectorsCountWhole() {
    assertThat(rose(16, circle(1))).containsOnly(22, 23);
    assertThat(rose(16, DoubleStream.of(10, 11, 12))).startsWith(2, 1, 0);
    assertThat(rose(16, circle(45))).startsWith(1, 0, 1, 0).containsOnly(0, 1);
    assertThat(rose(36, DoubleStream.generate(() -> 90).limit(9))).containsOnly(0, 9);
  }

  @Test
  void finerReportsAmongMetarsDoNotBringBackTheBias() {
    double[] cells = rose(16, DoubleStream.concat(circle(10), DoubleStream.of(1, 2, 3, 4, 6, 7)));
    assertThat(cells[0]).isEqualTo(8.25);
    assertThat(Arrays.copyOfRange(cells, 1, 16)).containsOnly(2.25);
  }

  /** The oracle divides each report into equal parts across its step. */
  @Test
  void matchesTheOracleInEachPeriodAndSpeedClass() {
    var random = new Random(1);
    for (int sectors : List.of(4, 8, 12, 16, 36)) {
      var rose = new WindRose(sectors, List.of(2.0, 5.0));
      var counts = new RoseCounts(rose);
      for (double step : List.of(10.0, 22.5, 5.0)) {
        counts.clear();
        var expected = new double[rose.cells()];
        for (int i = 0; i < 200; i++) {
          double degrees = step * random.nextInt((int) (360 / step) + 1);
          int speed = 1 + random.nextInt(7);
          counts.add(degrees, speed);
          for (double part = 0.125; part < step; part += 0.25) {
            expected[rose.cell(degrees - step / 2 + part, speed)] += 0.25 / step;
          }
        }
        assertThat(cells(counts, rose))
            .as("%d sectors, step %s", sectors, step)
            .containsExactly(expected, within(1e-9));
      }
    }
  }
}
