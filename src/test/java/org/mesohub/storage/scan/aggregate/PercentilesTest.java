package org.mesohub.storage.scan.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PercentilesTest {
  @Test
  void listedAndCountedValuesHaveTheRanksOfASortedArray() {
    var percentiles = new Percentiles();
    for (int spread : new int[] {1, 5, 1_000}) {
      var random = new Random(spread);
      var values = new double[300];
      percentiles.clear();
      for (int last = 0; last < values.length; last++) {
        values[last] = random.nextInt(-spread, spread) / 10.0;
        percentiles.add(values[last]);
        Arrays.sort(values, 0, last + 1);
        for (double percent : new double[] {50, 0, 100, random.nextInt(100)}) {
          double rank = last * percent / 100;
          double low = values[(int) rank];
          assertThat(percentiles.at(percent))
              .as("seed %d, p%s of %d", spread, percent, last + 1)
              .isEqualTo(low + rank % 1 * (values[(int) Math.ceil(rank)] - low));
        }
      }
    }
  }
}
