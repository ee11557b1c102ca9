package org.mesohub.storage.scan.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Units;

class CellConversionTest {
  @Test
  void aLongColumnIsConvertedLikeEachOfItsValues() {
    String[][] units = {{"[degF]", "Cel"}, {"K", "Cel"}, {"[kn_i]", "m/s"}, {"[in_i]", "m"}};
    int rows = 3_000;
    for (long seed = 0; seed < 24; seed++) {
      var random = new Random(seed);
      String[] pair = units[(int) (seed % units.length)];
      int scale = seed < 20 ? (int) (seed / units.length) : CellState.SCALE_MAX;
      var states = new byte[rows];
      var unscaled = new long[rows];
      for (int row = 0; row < rows; row++) {
        states[row] = (byte) (random.nextInt(9) == 0 ? random.nextInt(5) - 2 : scale);
        unscaled[row] = 1_000L * (random.nextInt(60) - 15) + random.nextInt(3) - 1;
      }
      var cells =
          new ColumnVector.Decimals(Column.decimal("x", 0, pair[0]), rows, states, unscaled);
      var converted =
          (ColumnVector.Decimals)
              CellConversion.apply(cells, rows, Column.decimal("x", 0, pair[1]));
      Units.Conversion conversion = Units.conversion(pair[0], pair[1]);
      for (int row = 0; row < rows; row++) {
        if (states[row] < 0) {
          assertThat(converted.states()[row]).as("seed %d", seed).isEqualTo(states[row]);
        } else {
          assertThat(new Decimal(converted.unscaled()[row], converted.states()[row]))
              .as("seed %d", seed)
              .isEqualTo(conversion.apply(new Decimal(unscaled[row], states[row])));
        }
      }
    }
  }
}
