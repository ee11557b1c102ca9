package org.mesohub.cli.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.cli.terminal.TerminalWidth;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.RowStyle;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;

class ResultTableWriterTest {
  private static final Column TEMPERATURE = Column.decimal("air_temperature", 0, "Cel");
  private static final Column HUMIDITY = Column.decimal("relative_humidity", 0, "%");
  private static final Column GUST = Column.decimal("wind_speed_of_gust", 0, "m/s");

  private final ByteBuilder out = new ByteBuilder(64);
  private final ResultTableWriter table =
      new ResultTableWriter(
          List.of(GUST, HUMIDITY, TEMPERATURE), RowStyle.DEFAULT, TerminalWidth.UNLIMITED);

  /** Rows of one station, a microsecond apart, all with the same value or without any. */
  private static ObservationBatch batch(int rows, Column column, int state) {
    var states = new byte[rows];
    Arrays.fill(states, (byte) state);
    var cells = new ColumnVector.Decimals(column, rows, states, new long[rows]);
    return new ObservationBatch(
        rows, List.of(new StationKey("1", "ROOF")), new int[rows], new long[rows], List.of(cells));
  }

  @Test
  void columns_without_a_value_are_left_out() {
    table.head(out);
    table.rows(batch(1, TEMPERATURE, 1), out);
    table.rows(batch(1, HUMIDITY, CellState.MISSING), out);
    table.tail(out);

    assertThat(out.toString())
        .isEqualTo(
            """
            NETWORK  STATION  TIME                  air_temperature[Cel]
                  1  ROOF     1970-01-01T00:00:00Z                   0.0
                  1  ROOF     1970-01-01T00:00:00Z
            """);
  }

  @Test
  void long_answers_come_as_several_tables() {
    table.rows(batch(ResultTableWriter.ROWS_MAX + 1, TEMPERATURE, 0), out);
    assertThat(out.toString()).as("before the end").hasLineCount(ResultTableWriter.ROWS_MAX + 1);
    table.tail(out);
    assertThat(out.toString().split("\n\nNETWORK", -1)).hasSize(2);
  }

  @Test
  void an_empty_answer_is_a_heading() {
    table.tail(out);
    assertThat(out.toString()).isEqualTo("NETWORK  STATION  TIME\n");
  }
}
