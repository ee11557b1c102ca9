package org.mesohub.weather.statistics.precipitation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.weather.statistics.time.Micros.DAY;
import static org.mesohub.weather.statistics.time.Micros.HOUR;
import static org.mesohub.weather.statistics.time.Micros.MINUTE;
import static org.mesohub.weather.statistics.time.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunningGaugeTest {
  /** Hourly readings, as {@code VALUE*DAYS}. */
  @ParameterizedTest
  @CsvSource({
    "100*10 130*10 140*22, false",
    "0*2 3*40, true",
    "100*10 655*20 100*12, true",
    "100*2 101*8 0*5 2*27, true",
    "100*42, true",
    "655*10 100*32, true",
    "0*10 3*32, true",
    "100*30 655*12, true",
    "100*30 0*12, true"
  })
  void onlyAGaugeThatRisesSteadilyNeedsNoDistantReadings(String runs, boolean needs) {
    var gauge = new RunningGauge(null, (start, end, millimetres) -> {});
    long time = 0;
    for (String run : runs.split(" ", -1)) {
      String[] parts = run.split("\\*", -1);
      for (long end = time + Integer.parseInt(parts[1]) * DAY; time < end; time += HOUR) {
        gauge.add(time, Double.parseDouble(parts[0]));
      }
    }
    gauge.finish();
    assertThat(gauge.needsDistantReadings()).isEqualTo(needs);
  }

  @Test
  void monthsAtZeroTakeLittleMemoryAndStayDry() {
    var random = new Random(1);
    List<long[]> steps = new ArrayList<>();
    var gauge =
        new RunningGauge(
            null,
            (start, end, millimetres) -> {
              assertThat(millimetres).isZero();
              steps.add(new long[] {start, end});
            });
    gauge.add(0, 412);
    long time = 0;
    for (int minute = 1; minute < 100 * 1_440; minute++) {
      time = minute * MINUTE + random.nextInt(9) * SECOND;
      gauge.add(time, 0);
    }
    assertThat(gauge.bytes()).isLessThan(128 << 10);
    gauge.finish();
    assertThat(steps.size()).isEqualTo(100 * 1_440 - 2);
    assertThat(steps.stream().mapToLong(step -> step[1] - step[0]).sum())
        .isEqualTo(time - steps.get(0)[0]);
  }
}
