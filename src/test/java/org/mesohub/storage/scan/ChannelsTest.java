package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Variable;

class ChannelsTest {
  @Test
  void oneColumnWithoutAUnitTakesTheUnitFromNoOther() {
    Column odd = Column.decimal("air_temperature", 0, "");
    Column usual = Column.decimal("air_temperature", 0, "[degF]");
    Column quantity = Channels.quantities(List.of(odd, usual)).get(0);

    assertThat(Channels.inUnit(quantity, List.of(odd, usual), Variable::unit).unit())
        .isEqualTo(Channels.inUnit(quantity, List.of(usual), Variable::unit).unit())
        .isNotEmpty();
    assertThat(Channels.inUnit(quantity, List.of(odd), Variable::unit).unit()).isEmpty();
  }

  @Test
  void a_number_that_is_too_long_in_the_other_unit_is_missing() {
    Column celsius = Column.decimal("air_temperature", 0, "Cel");
    var cells =
        new ColumnVector.Decimals(
            celsius, 2, new byte[2], new long[] {10, Decimal.pow10(18) - 1}); // of 18 digits
    var rows =
        new ObservationBatch(
            2, List.of(new StationKey("N", "S")), new int[2], new long[2], List.of(cells));
    Column fahrenheit = Column.decimal("air_temperature", 0, "[degF]");

    ColumnVector read =
        new Channels(List.of(celsius), List.of(fahrenheit)).apply(rows).columns().get(0);

    assertThat(read.isPresent(0)).isTrue();
    assertThat(read.states()[1]).isEqualTo(CellState.MISSING);
  }

  /** Values as instruments tell them, and any other bits. */
  @Test
  void binary_numbers_become_the_decimals_they_are_spelled_with() {
    var random = new Random(7);
    var values = new float[200_000];
    for (int i = 0; i < values.length; i++) {
      values[i] =
          i % 2 == 0
              ? (random.nextInt(2_000_000) - 1_000_000) / (float) Decimal.pow10(random.nextInt(7))
              : Float.intBitsToFloat(random.nextInt());
      values[i] = Float.isFinite(values[i]) ? values[i] : -0.0f;
    }
    var column = new Column("air_temperature", "", 0, 0, "K", ValueKind.FLOAT32);
    List<Column> wanted = Channels.quantities(List.of(column));
    Column target = Channels.inUnit(wanted.get(0), List.of(column), variable -> "K");
    var batch =
        new ObservationBatch(
            values.length,
            List.of(new StationKey("N", "S")),
            new int[values.length],
            new long[values.length],
            List.of(
                new ColumnVector.Floats(column, values.length, new byte[values.length], values)));

    var read =
        (ColumnVector.Decimals)
            new Channels(List.of(column), List.of(target)).apply(batch).columns().get(0);

    for (int i = 0; i < values.length; i++) {
      var spelled = new BigDecimal(Float.toString(values[i]));
      BigDecimal least = spelled.signum() == 0 ? BigDecimal.ZERO : spelled.stripTrailingZeros();
      BigDecimal expected =
          least.setScale(Math.max(0, Math.min(9, least.scale())), RoundingMode.HALF_EVEN);
      if (expected.precision() > 18) {
        assertThat(read.states()[i]).as("%s", spelled).isEqualTo(CellState.MISSING);
      } else {
        assertThat(BigDecimal.valueOf(read.unscaled()[i], read.states()[i]))
            .as("%s", spelled)
            .isEqualTo(expected);
      }
    }
  }
}
