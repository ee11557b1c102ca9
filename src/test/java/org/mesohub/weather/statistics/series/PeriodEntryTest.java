package org.mesohub.weather.statistics.series;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.TimeRange;

class PeriodEntryTest {
  private record Written(TimeRange period, long first, long last, long[] words) {}

  @Test
  void periodsOfChangingShapesAreReadAsWritten() {
    var random = new Random(1);
    var written = new ArrayList<Written>();
    var buffer = ByteBuffer.allocate(1 << 20);
    var writer = new PeriodEntry();
    long[] words = {};
    for (int i = 0; i < 2_000; i++) {
      if (random.nextInt(3) == 0) {
        words = random.longs(random.nextInt(40), -1, 2).toArray();
      } else if (words.length > 0 && random.nextBoolean()) {
        words = words.clone();
        words[random.nextInt(words.length)] = random.nextLong();
      }
      var one =
          new Written(
              i % 9 == 0 ? TimeRange.ALL : new TimeRange(i, i + 1),
              random.nextBoolean() ? i : Long.MIN_VALUE,
              random.nextLong(),
              words);
      writer.begin(one.period, one.first, one.last);
      Arrays.stream(words).forEach(writer);
      writer.write(buffer.limit(buffer.position() + writer.bytesMax()));
      written.add(one);
    }

    buffer.flip();
    var reader = new PeriodEntry();
    long[] before = null;
    int repeated = 0;
    for (Written one : written) {
      reader.read(buffer);
      assertThat(new Written(reader.period(), reader.first(), reader.last(), reader.wordsFrom(0)))
          .usingRecursiveComparison()
          .isEqualTo(one);
      int position = random.nextInt(one.words.length + 1);
      if (reader.repeatsFrom(position)) {
        repeated++;
        assertThat(reader.wordsFrom(position))
            .isEqualTo(Arrays.copyOfRange(before, position, before.length));
      }
      before = one.words;
    }
    assertThat(repeated).isGreaterThan(500);
    assertThat(buffer.remaining()).isZero();
  }
}
