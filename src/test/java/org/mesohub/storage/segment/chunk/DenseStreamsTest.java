package org.mesohub.storage.segment.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DenseStreamsTest {
  @Test
  void a_gap_takes_the_previous_number_of_its_run_else_the_next_else_the_first() {
    for (int seed = 0; seed < 2_000; seed++) {
      var random = new Random(seed);
      int count = 1 + random.nextInt(30);
      var station = new int[count];
      for (int row = 1; row < count; row++) {
        station[row] = station[row - 1] + (random.nextInt(4) == 0 ? 1 : 0);
      }
      int surely = random.nextInt(count);
      int[] rows =
          IntStream.range(0, count).filter(row -> row == surely || random.nextBoolean()).toArray();
      long[] numbers = Arrays.stream(rows).asLongStream().toArray();
      StationRuns runs = StationRuns.of(new ChunkKeys(count, count, station, new long[count]));

      long[] full = DenseStreams.fill(rows, numbers, rows.length, count, runs, new long[count]);

      assertThat(full)
          .as("seed %d", seed)
          .isEqualTo(
              IntStream.range(0, count).mapToLong(row -> source(row, rows, station)).toArray());
    }
  }

  private static int source(int row, int[] rows, int[] station) {
    int[] ofRun = Arrays.stream(rows).filter(other -> station[other] == station[row]).toArray();
    return Arrays.stream(ofRun)
        .filter(other -> other <= row)
        .max()
        .orElse(ofRun.length > 0 ? ofRun[0] : rows[0]);
  }
}
