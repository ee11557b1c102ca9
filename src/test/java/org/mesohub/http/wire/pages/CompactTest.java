package org.mesohub.http.wire.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.Channels;

class CompactTest {
  @ParameterizedTest
  @CsvSource({
    "0,0",
    "-0.0,0",
    "1000,1000",
    "-12.5,-12.5",
    "NaN,null",
    "0.0001,0.0001",
    "-0.004,-0.004",
    "0.00787401574,0.00787402",
    "0.07,0.07",
    "1e-9,0.000000001",
    "0.123,0.12"
  })
  void onlyZeroBecomesZero(double value, String json) {
    assertThat(Compact.json(value)).isEqualTo(json);
  }

  @Test
  void coordinatesKeepFourDecimals() {
    assertThat(Compact.degrees(-41.68334)).isEqualTo("-41.6833");
  }

  @Test
  void convertedValuesRoundAsTheExactOnesDo() {
    Column knots = Column.decimal("wind_speed", 0, "[kn_i]");
    var builder = new BatchBuilder(200);
    int column = builder.column(knots);
    int station = builder.station(new StationKey("n", "s"));
    for (int speed = 0; speed < 200; speed++) {
      builder.addRow(station, speed);
      builder.decimal(column, speed, 0);
    }
    var channels = new Channels(List.of(knots), List.of(Column.decimal("wind_speed", 0, "m/s")));
    ColumnVector cells = channels.applyPrecisely(builder.build()).columns().get(0);
    for (int speed = 0; speed < 200; speed++) {
      double sent = Double.parseDouble(Compact.json(Compact.value(cells, speed)));
      double exact = speed * 1_852 / 3_600.0;
      assertThat(Math.round(sent * 10)).as("%d kt", speed).isEqualTo(Math.round(exact * 10));
      assertThat(Math.round(sent)).as("%d kt", speed).isEqualTo(Math.round(exact));
    }
  }
}
