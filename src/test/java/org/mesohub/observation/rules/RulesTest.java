package org.mesohub.observation.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Change.Grade;
import org.mesohub.observation.station.Change.Operation;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.observation.station.Stamp;

class RulesTest {
  private static final StationKey ROOF = new StationKey("uni", "ROOF");

  private static Edit edit(int order, StationKey station, TimeRange period, Change change) {
    return new Edit(
        station, period, change, "r", new Stamp("b" + order, "", order, order, "", ""), 0);
  }

  private static String adjusted(Column column, String value, Change.Adjust rule) {
    var number = new BigDecimal(value);
    var cells =
        new ColumnVector.Decimals(
            column,
            1,
            new byte[] {(byte) number.scale()},
            new long[] {number.unscaledValue().longValueExact()});
    Rules rules = Rules.of(new Ledger(List.of(edit(1, ROOF, TimeRange.ALL, rule))));
    var result = (ColumnVector.Decimals) rules.cover(1, row -> ROOF, row -> 0).adjust(cells);
    assertThat(cells.unscaled()).containsExactly(number.unscaledValue().longValueExact());
    return result.isPresent(0)
        ? new Decimal(result.unscaled()[0], result.states()[0]).toString()
        : "missing";
  }

  @ParameterizedTest
  @CsvSource({
    "air_temperature, Cel, 21.4, OFFSET, -1.2, Cel, 20.2",
    "air_temperature, Cel, 21.20, OFFSET, -1.2, K, 20.00",
    "air_temperature, K, 290, OFFSET, -1.2, Cel, 288.8",
    "air_temperature, [degF], 70.5, OFFSET, -1.2, Cel, 68.34",
    "air_temperature, Cel, 20.0, OFFSET, 1, [degF], 20.5556",
    "air_temperature, [degF], 50, GAIN, 1.1, '', 51.8",
    "air_temperature, K, 283.15, GAIN, 1.1, '', 284.15",
    "surface_air_pressure, Pa, 101300, OFFSET, 0.7, hPa, 101370",
    "lwe_thickness_of_precipitation_amount, mm, 0.2, GAIN, 1.05, '', 0.21",
    "lwe_thickness_of_precipitation_amount, mm, 0.0, GAIN, 1.05, '', 0.0",
    "lwe_thickness_of_precipitation_amount, mm, 0.0001, GAIN, 1.05, '', 0.0001",
    "wind_from_direction, deg, 350, ROTATE, 15, '', 5",
    "wind_from_direction, deg, 10.5, ROTATE, -15, '', 355.5",
    "wind_from_direction, deg, 990, ROTATE, 15, '', 990",
    "relative_humidity, %, 64.3982442715585001, GAIN, 1.05, '', 67.6181564851364251",
    "own, '', 999999999999999999, GAIN, 2, '', missing"
  })
  void adjusts_exactly_in_the_stored_unit(
      String variable,
      String unit,
      String value,
      Operation operation,
      String amount,
      String given,
      String expected) {
    var rule = new Change.Adjust(variable, operation, new BigDecimal(amount), given);
    assertThat(adjusted(Column.decimal(variable, 0, unit), value, rule)).isEqualTo(expected);
  }

  @Test
  void an_offset_in_another_quantity_fails_instead_of_being_skipped() {
    var rule = new Change.Adjust("own", Operation.OFFSET, BigDecimal.ONE, "Cel");
    assertThatThrownBy(() -> adjusted(Column.decimal("own", 0, "mm"), "1", rule))
        .isInstanceOf(InapplicableRuleException.class)
        .hasMessageContaining("--withdraw b1");
  }

  @ParameterizedTest
  @CsvSource({
    "air_temperature, air_temperature_maximum, 86400, true",
    "air_temperature_maximum, air_temperature, 0, false",
    "air_temperature, dew_point_temperature, 0, false",
    "air_temperature#1, air_temperature, 0, false",
    "air_temperature@, air_temperature, 0, true",
    "air_temperature@2, air_temperature, 0, false",
    "precipitation_gauge_total, lwe_thickness_of_precipitation_amount, 3600, true",
    "lwe_thickness_of_precipitation_amount/3600s, lwe_thickness_of_precipitation_amount, 86400, false",
    "all, wind_speed, 0, true",
    "all, latitude, 0, false"
  })
  void a_target_covers_the_columns_of_its_instrument(
      String target, String variable, int interval, boolean covers) {
    assertThat(Target.parse(target)).hasToString(target);
    assertThat(Target.parse(target).covers(Column.decimal(variable, interval, "1")))
        .isEqualTo(covers);
  }

  @Test
  void rows_in_any_order_get_all_their_adjustments_and_their_latest_flag() {
    Column column = Column.decimal("own", 0, "");
    for (int seed = 0; seed < 200; seed++) {
      var random = new Random(seed);
      var edits = new ArrayList<Edit>();
      for (int i = 1; i <= 7; i++) {
        int from = random.nextInt(20);
        var amount = BigDecimal.valueOf(1 + random.nextInt(300), 2);
        Change change =
            random.nextBoolean()
                ? new Change.Flag("own", Grade.values()[random.nextInt(3)])
                : new Change.Adjust("own", Operation.values()[random.nextInt(2)], amount, "");
        edits.add(
            edit(
                i,
                new StationKey("n", "s" + random.nextInt(3)),
                new TimeRange(from, from + 1 + random.nextInt(9)),
                change));
      }
      int rows = 60;
      int[] station = random.ints(rows, 0, 4).sorted().toArray();
      long[] time = random.longs(rows, 0, 25).toArray();
      long[] digits = random.longs(rows, -500, 500).toArray();
      var states = new byte[rows];
      for (int row = 0; row < rows; row++) {
        states[row] = random.nextInt(6) == 0 ? CellState.MISSING : 1;
      }
      RuleCoverage coverage =
          Rules.of(new Ledger(edits))
              .cover(rows, row -> new StationKey("n", "s" + station[row]), row -> time[row]);
      var result =
          (ColumnVector.Decimals)
              coverage.adjust(new ColumnVector.Decimals(column, rows, states, digits));
      Grade[] grades = coverage.grades(column);

      for (int row = 0; row < rows; row++) {
        BigDecimal value = BigDecimal.valueOf(digits[row], 1);
        Grade grade = null;
        for (Edit edit : edits) {
          if (edit.station().station().equals("s" + station[row])
              && edit.period().contains(time[row])) {
            if (edit.change() instanceof Change.Adjust one) {
              value =
                  one.operation() == Operation.GAIN
                      ? value.multiply(one.amount())
                      : value.add(one.amount());
            } else {
              grade = ((Change.Flag) edit.change()).grade();
            }
          }
        }
        assertThat(grades == null ? null : grades[row]).as("seed %d", seed).isEqualTo(grade);
        assertThat(result.isPresent(row)).as("seed %d", seed).isEqualTo(states[row] >= 0);
        if (states[row] >= 0) {
          assertThat(BigDecimal.valueOf(result.unscaled()[row], result.states()[row]))
              .as("seed %d", seed)
              .isEqualByComparingTo(value);
        }
      }
    }
  }
}
