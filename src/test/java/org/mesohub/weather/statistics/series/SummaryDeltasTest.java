package org.mesohub.weather.statistics.series;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.TimeRange;

class SummaryDeltasTest {
  @Test
  void summariesOfChangingShapesAreReadAsWritten() {
    var random = new Random(1);
    double[] numbers = {0, -0.0, Double.NaN, 1.5};
    var written = new ArrayList<Summary>();
    var buffer = ByteBuffer.allocate(1 << 17);
    var writer = new SummaryDeltas();
    for (int i = 0; i < 300; i++) {
      var summary =
          new Summary(
              i % 9 == 0 ? TimeRange.ALL : new TimeRange(i, i + 1),
              random.nextBoolean() ? i : Long.MIN_VALUE,
              random.nextLong(),
              random.nextBoolean(),
              random.longs(random.nextInt(12), -1, 2).toArray(),
              random.ints(random.nextInt(12), 0, 4).mapToDouble(at -> numbers[at]).toArray());
      writer.write(summary, buffer.limit(buffer.position() + SummaryDeltas.bytesMax(summary)));
      written.add(summary);
    }

    buffer.flip();
    var reader = new SummaryDeltas();
    for (Summary summary : written) {
      assertThat(reader.read(buffer))
          .usingRecursiveComparison()
          .withComparatorForType(Double::compare, Double.class)
          .isEqualTo(summary);
    }
    assertThat(buffer.remaining()).isZero();
  }
}
