package org.mesohub.weather.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Collection;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.weather.statistics.time.Gaps;

class IntervalTest {
  private static long seconds(Collection<Long> times) {
    long[] all = times.stream().sorted().mapToLong(time -> time * 1_000_000).toArray();
    return Gaps.intervalOf(
            Arrays.copyOfRange(all, Math.max(0, all.length - Recent.ROWS), all.length))
        / 1_000_000;
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0",
    "0 600, 600",
    "0 300 3456300, 300",
    "0 86400 172800 432000 518400, 86400",
    "0 90 180 270, 90",
    "0 1 2 300 301 302 600 601 602 900, 300"
  })
  void estimatesFromFewRows(String times, long expected) {
    assertThat(seconds(Stream.of(times.split(" ")).map(Long::valueOf).toList()))
        .isEqualTo(expected);
  }

  @Test
  void ignoresJitterLostRowsAndAnOutage() {
    for (int seed = 0; seed < 50; seed++) {
      var random = new Random(seed);
      var times = new TreeSet<Long>();
      for (int i = 0; i < 60; i++) {
        if (random.nextInt(7) != 0) {
          times.add(300L * i + random.nextInt(7) + (i > 50 ? 40 * 86_400 : 0));
        }
      }
      assertThat(seconds(times)).as("seed %d", seed).isEqualTo(300);
    }
  }

  @Test
  void specialReportsDoNotShortenTheRoutineInterval() {
    for (int seed = 0; seed < 50; seed++) {
      var random = new Random(seed);
      var times = new TreeSet<Long>();
      for (int hour = 0; hour < 40; hour++) {
        times.add(3_600L * hour + 53 * 60);
        for (int special = random.nextInt(1 + seed % 5); special > 0; special--) {
          times.add(3_600L * hour + 60 * random.nextInt(53));
        }
      }
      assertThat(seconds(times)).as("seed %d", seed).isEqualTo(3_600);
    }
  }
}
