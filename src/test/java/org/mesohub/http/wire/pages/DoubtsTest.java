package org.mesohub.http.wire.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.UnitSystem;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.scan.Quality;

class DoubtsTest {
  private static final Column LOW = Column.decimal("air_temperature", 0, "Cel");
  private static final Column HIGH =
      new Column("air_temperature", "9", 0, 0, "Cel", ValueKind.DECIMAL);

  @Test
  void marksNameQuantitiesWhateverTheirColumnsAreCalled() {
    Doubts doubts =
        Doubts.parse("TMPF:range relative_humidity[%]:source air_pressure:range,source", "");
    assertThat(doubts.has("range", LOW)).isTrue();
    assertThat(doubts.has("range", HIGH)).isFalse();
    assertThat(doubts.has("range", Column.decimal("air_pressure", 0, "hPa"))).isTrue();
    assertThat(doubts.has("source", Column.decimal("relative_humidity", 0, "%"))).isTrue();
    assertThat(doubts.has("source", LOW)).isFalse();
  }

  @Test
  void aTextWithoutMarksDoubtsNothing() {
    assertThat(Doubts.parse("", "")).isEqualTo(Doubts.NONE);
  }

  @Test
  void ofSeveralSensorsTheOneThatFailedIsLeftOut() {
    var table = new SeriesTable(DisplayUnits.of(UnitSystem.METRIC), TimeRange.ALL, false);
    table.begin(List.of(LOW, HIGH, Quality.FAILED_CHECKS));
    table.rows(
        new ObservationBatch(
            1,
            List.of(new StationKey("1", "KSLC")),
            new int[1],
            new long[1],
            List.of(
                new ColumnVector.Decimals(LOW, 1, new byte[1], new long[] {7}),
                new ColumnVector.Decimals(HIGH, 1, new byte[1], new long[] {999}),
                new ColumnVector.Texts(
                    Quality.FAILED_CHECKS,
                    1,
                    new byte[1],
                    new int[1],
                    new String[] {"air_temperature[Cel]@9:range"}))));
    assertThat(table.numbers(LOW)).containsExactly(7);
    assertThat(table.numbers(HIGH)).containsExactly(Double.NaN);
  }
}
