package org.mesohub.storage.scan.tile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.LongSummaryStatistics;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SequenceTest {
  private static void write(long[] values, SequenceWriter out) {
    LongSummaryStatistics range = Arrays.stream(values).summaryStatistics();
    out.values(values, values.length, range.getMin(), range.getMax());
  }

  private static long[] read(SequenceReader in, int count) {
    var values = new long[count];
    in.values(values, 0, count);
    return values;
  }

  @Test
  void convertedValuesAreRanked() {
    long[] knots =
        new Random(1).longs(1_000, -8, 8).map(speed -> Math.round(speed * 194.384)).toArray();
    var out = new SequenceWriter();
    write(knots, out);

    assertThat(out.size()).isLessThan(750);
    assertThat(read(new SequenceReader(out.toBytes(), 0), knots.length)).isEqualTo(knots);
  }

  @Test
  void sequencesOfEveryWidthAndLengthRoundTrip() {
    for (int seed = 0; seed < 3_000; seed++) {
      var random = new Random(seed);
      long divisor = seed % 3 == 0 ? 1 + random.nextInt(1_000) : 1;
      long bound = Math.max(1, (1L << (seed % 61)) / divisor);
      long[] values =
          random
              .longs(1 + random.nextInt(200), 1 - bound, bound)
              .map(value -> value * divisor + 7)
              .toArray();
      var out = new SequenceWriter();
      write(values, out);
      out.text("Zürich 東京 🌧");

      var in = new SequenceReader(out.toBytes(), 0);

      assertThat(read(in, values.length)).as("seed %d", seed).isEqualTo(values);
      assertThat(in.text()).isEqualTo("Zürich 東京 🌧");
    }
  }
}
