package org.mesohub.http.wire.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.junit.jupiter.api.Test;
import org.mesohub.format.ByteBuilder;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.Timestamps;
import org.mesohub.storage.scan.InvalidQueryException;

class XlsxWriterTest {
  private static final TableColumn TEMPERATURE =
      TableColumns.of(Column.decimal("air_temperature", 0, "Cel"), false);

  private final ByteBuilder out = new ByteBuilder(1_024);

  private List<Row> sheet(String name) throws Exception {
    try (var book = new ReadableWorkbook(new ByteArrayInputStream(out.toBytes()))) {
      return book.findSheet(name).orElseThrow().read();
    }
  }

  private static Rows numbers(int from, int count) {
    return new Rows(
        count,
        List.of(
            new Cells.Numbers(new byte[count], LongStream.range(from, from + count).toArray())));
  }

  @Test
  void cellsKeepTheirTypes() throws Exception {
    var writer =
        new XlsxWriter(
            List.of(
                new TableColumn("station", TableColumn.Source.STATION, null, ""),
                TEMPERATURE,
                new TableColumn("time", TableColumn.Source.TIME, null, "UTC")));
    writer.head(out);
    writer.rows(
        new Rows(
            2,
            List.of(
                new Cells.Texts(new int[] {0, 1}, new String[] {"007", "=1<2&ü"}),
                new Cells.Numbers(new byte[] {1, CellState.MISSING}, new long[] {-125, 0}),
                new Cells.Times(
                    new long[] {
                      Timestamps.parse("2018-03-16T22:10Z"), Timestamps.parse("1890-01-01")
                    }))),
        out);
    writer.tail(out, Map.of("mesohub_incomplete", "b: UNREACHABLE"));

    List<Row> rows = sheet("Data");
    assertThat(rows.get(0).getCellText(1)).isEqualTo("air_temperature (degree_C)");
    assertThat(rows.get(1).getCellText(0)).isEqualTo("007");
    assertThat(rows.get(1).getCell(1).asNumber()).isEqualByComparingTo("-12.5");
    assertThat(rows.get(1).getCell(2).asDate()).isEqualTo("2018-03-16T22:10");
    assertThat(rows.get(2).getCell(0).getType()).isEqualTo(CellType.STRING);
    assertThat(rows.get(2).getCellText(0)).isEqualTo("=1<2&ü");
    assertThat(rows.get(2).getCellText(1)).isEmpty();
    assertThat(rows.get(2).getCellText(2)).isEqualTo("1890-01-01T00:00:00Z");
    assertThat(sheet("About").get(0).getCellText(1)).isEqualTo("b: UNREACHABLE");
  }

  @Test
  void rowsAreStreamedAndNoneIsLost() throws Exception {
    var writer = new XlsxWriter(List.of(TEMPERATURE));
    writer.head(out);
    for (int from = 0; from < 30_000; from += 1_000) {
      writer.rows(numbers(from, 1_000), out);
    }
    int streamed = out.size();
    writer.tail(out, Map.of());

    assertThat(streamed).isGreaterThan(out.size() / 2);
    assertThat(
            sheet("Data").stream()
                .skip(1)
                .mapToLong(row -> row.getCell(0).asNumber().longValue())
                .toArray())
        .isEqualTo(LongStream.range(0, 30_000).toArray());
  }

  @Test
  void oneRowMoreThanASheetHoldsFails() {
    var writer = new XlsxWriter(List.of(TEMPERATURE));
    writer.head(out);
    writer.rows(numbers(0, 1), out);

    assertThatThrownBy(() -> writer.rows(numbers(1, 1_048_575), out))
        .isInstanceOf(InvalidQueryException.class)
        .hasMessageContaining("at most 1,048,575 rows");
  }
}
