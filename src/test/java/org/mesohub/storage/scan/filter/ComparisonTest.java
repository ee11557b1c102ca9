package org.mesohub.storage.scan.filter;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Units;
import org.mesohub.storage.scan.Condition;

class ComparisonTest {
  /** Against BigDecimal, at the borders of 18 digits too. */
  @Test
  void comparesDecimalsExactly() {
    for (long seed = 0; seed < 4_000; seed++) {
      var random = new Random(seed);
      BigDecimal constant = BigDecimal.valueOf(number(random), random.nextInt(22) - 3);
      long unscaled = number(random);
      int scale = random.nextInt(19);
      if (random.nextBoolean()) {
        unscaled =
            constant.movePointRight(scale).toBigInteger().longValue() + random.nextInt(3) - 1;
        unscaled = Math.floorMod(unscaled, 1_000_000_000_000_000_000L);
      }
      int order = BigDecimal.valueOf(unscaled, scale).compareTo(constant);
      for (Condition.Op op : Condition.Op.values()) {
        boolean expected =
            switch (op) {
              case EQ, IN -> order == 0;
              case NE -> order != 0;
              case LT -> order < 0;
              case LE -> order <= 0;
              case GT -> order > 0;
              case GE -> order >= 0;
            };
        var comparison = new Comparison(op, List.of(constant));
        String what = "seed " + seed + ": " + unscaled + "e-" + scale + " " + op + " " + constant;
        assertThat(comparison.test(unscaled, scale)).as(what).isEqualTo(expected);
        if (unscaled == 0) {
          int negative = scale + CellState.NEGATIVE_ZERO;
          assertThat(comparison.test(0, negative)).as(what).isEqualTo(expected);
        }
        double value = BigDecimal.valueOf(unscaled, scale).doubleValue();
        if (expected) {
          assertThat(comparison.mayMatch(value, value)).as(what).isTrue();
        }
      }
    }
  }

  @Test
  void convertedBoundsSelectTheSameRowsAsConvertedValues() {
    String[][] units = {{"[degF]", "Cel"}, {"K", "[degF]"}, {"[kn_i]", "m/s"}, {"[in_i]", "m"}};
    for (long seed = 0; seed < 1_000; seed++) {
      var random = new Random(seed * seed * 31);
      String[] pair = units[random.nextInt(units.length)];
      Column column = Column.decimal("x", 0, pair[0]);
      Units.Conversion conversion = Units.conversion(pair[0], pair[1]);
      int scale = random.nextInt(seed % 2 == 0 ? 3 : 19);
      long centre = seed % 5 == 0 ? 1 << 24 : random.nextInt(20_000) - 10_000;
      int rows = 300;
      var states = new byte[rows];
      var unscaled = new long[rows];
      for (int row = 0; row < rows; row++) {
        states[row] = (byte) (random.nextInt(9) == 0 ? random.nextInt(5) - 2 : scale);
        unscaled[row] = centre + random.nextInt(21) - 10;
      }
      var bound = new BigDecimal(conversion.apply(new Decimal(centre, scale)).toString());
      for (Condition.Op op : Condition.Op.values()) {
        var comparison = new Comparison(op, List.of(bound));
        var test = new ColumnPredicate.Converted(column, conversion, comparison::test, comparison);
        var expected = new boolean[rows];
        for (int row = 0; row < rows; row++) {
          var one = new boolean[1];
          test.mark(
              new ColumnVector.Decimals(
                  column, 1, new byte[] {states[row]}, new long[] {unscaled[row]}),
              1,
              one);
          expected[row] = one[0];
        }
        var hit = new boolean[rows];
        test.mark(new ColumnVector.Decimals(column, rows, states, unscaled), rows, hit);
        assertThat(hit).as("seed %d, %s", seed, op).isEqualTo(expected);
      }
    }
  }

  @Test
  void convertedDecimalsMeetAConditionWithTheDigitsThatAreShown() {
    Column kelvin = Column.decimal("air_temperature", 0, "K");
    long[] unscaled = {27_315, 28_315, 29_315, 27_314};
    var cells = new ColumnVector.Decimals(kelvin, 4, new byte[] {2, 2, 2, 2}, unscaled);
    for (int i = 0; i < 3; i++) {
      var warm = new Comparison(Condition.Op.GE, List.of(BigDecimal.valueOf(32 + 18L * i)));
      var test =
          new ColumnPredicate.Converted(kelvin, Units.conversion("K", "[degF]"), warm::test, warm);
      var hit = new boolean[4];
      test.mark(cells, 4, hit);
      assertThat(hit).containsExactly(i < 1, i < 2, true, false);
      double kelvins = unscaled[i] / 100.0;
      assertThat(test.mayMatch(kelvins, kelvins)).isTrue();
    }
  }

  private static long number(Random random) {
    return switch (random.nextInt(5)) {
      case 0 -> random.nextInt(200) - 100;
      case 4 -> 0;
      case 1 -> 999_999_999_999_999_999L;
      case 2 -> -999_999_999_999_999_999L;
      default -> random.nextLong() % 1_000_000_000_000_000_000L;
    };
  }

  @Test
  void readsNumbersOfReasonableSizeOnly() {
    for (String good : List.of("80", "-40.50", "+.5", "3.", "1e-3", "1E+20")) {
      assertThat(Comparison.parse(good)).as(good).isEqualByComparingTo(new BigDecimal(good));
    }
    for (String bad :
        List.of("", "-", ".", "1e", "1e999999999", "0x10", "NaN", "1,5", "1".repeat(65))) {
      assertThat(Comparison.parse(bad)).as(bad).isNull();
    }
  }
}
