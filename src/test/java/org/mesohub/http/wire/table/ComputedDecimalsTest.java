package org.mesohub.http.wire.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Decimal;

class ComputedDecimalsTest {
  @Test
  void quotientsHaveTheDigitsOfBigDecimal() {
    for (long seed = 0; seed < 200_000; seed++) {
      var random = new SplittableRandom(seed);
      long unscaled =
          switch (random.nextInt(8)) {
            case 0 -> Decimal.pow10(random.nextInt(19)) - random.nextInt(7);
            case 1 -> Long.MIN_VALUE + random.nextInt(2);
            default -> random.nextLong() >> random.nextInt(64);
          };
      long count = 1 + (random.nextLong() >>> random.nextInt(30, 64));
      int scale = random.nextInt(19);
      BigDecimal expected =
          ComputedDecimals.rounded(
              BigDecimal.valueOf(unscaled, scale)
                  .divide(BigDecimal.valueOf(count), ComputedDecimals.DIGITS));

      Decimal actual = ComputedDecimals.quotient(unscaled, scale, count);

      assertThat(BigDecimal.valueOf(actual.unscaled(), actual.state()))
          .as("seed %d", seed)
          .isEqualTo(expected);
    }
  }
}
