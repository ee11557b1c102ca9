package org.mesohub.query.tile;

import java.util.Random;
import org.junit.jupiter.api.Test;
import static org.assertj.core.api.Assertions.assertThat;
class SequenceTest {
  @Test
  void sequencesOfEveryWidthAndLengthRoundTrip() {
    for (int seed = 0; seed < 3_000; seed++) {
      var random = new Random(seed);
      long divisor = seed % 3 == 0 ? 1 + random.nextInt(1_000) : 1;
      long bound = Math.max(1, (1L << (seed % 61)) / divisor);
      long[] values =
          random.longs(1 + random.nextInt(200), 1 - bound, bound).map(value -> value * divisor + 7).toArray();
      var out = new SequenceWriter();
      out.sequence(values, values.length);
      out.text("Zürich 東京 🌧");

      var in = new SequenceReader(out.toBytes(), 0);

      assertThat(in.sequence(values.length)).as("seed %d", seed).isEqualTo(values);
      assertThat(in.text()).isEqualTo("Zürich 東京 🌧");
    }
  }
}
