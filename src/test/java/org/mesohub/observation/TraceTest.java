package org.mesohub.observation;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.storage.scan.aggregate.Sums;

class TraceTest {
  private static final Column RAIN = Column.decimal(PlainNames.PRECIPITATION, 3_600, "mm");

  @ParameterizedTest
  @CsvSource({
    "lwe_thickness_of_precipitation_amount, [in_i], 0.0001, true",
    "lwe_thickness_of_precipitation_amount, [in_i], 0.000004, true",
    "lwe_thickness_of_precipitation_amount, [in_i], 0.001, false",
    "lwe_thickness_of_precipitation_amount, mm, 0.000100, true",
    "lwe_thickness_of_precipitation_amount, mm, 0.002540, true",
    "lwe_thickness_of_precipitation_amount, mm, 0.001, false",
    "lwe_thickness_of_precipitation_amount, mm, -0.0001, false",
    "lwe_thickness_of_precipitation_amount, mm, 0.0000, false",
    "lwe_thickness_of_precipitation_amount, m, 0.0001, false",
    "lwe_thickness_of_precipitation_amount, m, 0.0000001, true",
    "lwe_precipitation_rate, m/s, 0.0001, false",
    "surface_snow_thickness, m, 0.0001, true",
    "thickness_of_snowfall_amount, cm, 0.000254, true",
    "thickness_of_ice_accretion, [in_i], 0.0001, true",
    "road_liquid_depth, mm, 0.0001, false"
  })
  void decimalsDoublesAndFloatsAgreeOnWhatIsATrace(
      String variable, String unit, BigDecimal value, boolean expected) {
    Column column = Column.decimal(variable, 0, unit);
    Trace trace = Trace.of(column);

    assertThat(Trace.is(column, value.doubleValue())).isEqualTo(expected);
    assertThat(Trace.is(column, value.floatValue())).isEqualTo(expected);
    assertThat(trace != null && trace.matches(value.unscaledValue().longValue(), value.scale()))
        .isEqualTo(expected);
  }

  @Test
  void tracesAddNothingHoweverASumIsSplit() {
    long[] choices = {0, 0, 1, 1, 2_540};
    for (int seed = 0; seed < 200; seed++) {
      var random = new Random(seed);
      long[] digits = random.ints(1 + seed % 8, 0, 5).mapToLong(i -> choices[i]).toArray();
      var states = new byte[digits.length];
      long amount = 0;
      long traces = 0;
      for (int row = 0; row < digits.length; row++) {
        states[row] = 4;
        amount += digits[row] == 1 ? 0 : digits[row];
        traces |= digits[row] == 1 ? 1 : 0;
      }
      long expected = amount > 0 ? amount : traces;
      int split = random.nextInt(digits.length);
      Sums sums = Sums.of(RAIN, 1);

      sums.add(0, states, digits, 0, split);
      sums.add(0, states, digits, split, digits.length);

      assertThat(sums.sum(0))
          .as("seed %d", seed)
          .isEqualByComparingTo(BigDecimal.valueOf(expected, 4));
      assertThat(sums.count(0)).as("seed %d", seed).isEqualTo(digits.length);
    }
  }
}
