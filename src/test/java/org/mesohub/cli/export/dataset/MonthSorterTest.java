package org.mesohub.cli.export.dataset;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;

class MonthSorterTest {
  private static final Column COLUMN = Column.decimal("x", 0, "m");
  private static final StationKey STATION = new StationKey("1", "A");

  @TempDir Path folder;

  private record Row(StationKey station, long time, long unscaled, byte state) {}

  /** Days of several spill blocks, with stations that report only on some. */
  private static List<Row> rows(Random random) {
    List<Row> rows = new ArrayList<>();
    for (int day = -2; day < 2; day++) {
      for (int station = 100; station < 140; station += 1 + random.nextInt(2)) {
        var key = new StationKey("n" + station / 10, "s" + station);
        for (int i = random.nextInt(2_500); i >= 0; i--) {
          long time = (day + 1) * Day.MICROS - 1 - i * 1_000_003L;
          byte state = random.nextInt(9) == 0 ? CellState.ABSENT : (byte) random.nextInt(19);
          rows.add(new Row(key, time, random.nextLong() % 1_000_000_000_000_000_000L, state));
        }
      }
    }
    return rows;
  }

  private static ObservationBatch batch(List<Row> rows) {
    List<StationKey> stations = rows.stream().map(Row::station).distinct().toList();
    var states = new byte[rows.size()];
    for (int i = 0; i < states.length; i++) {
      states[i] = rows.get(i).state();
    }
    long[] unscaled = rows.stream().mapToLong(Row::unscaled).toArray();
    return new ObservationBatch(
        rows.size(),
        stations,
        rows.stream().mapToInt(row -> stations.indexOf(row.station())).toArray(),
        rows.stream().mapToLong(Row::time).toArray(),
        List.of(new ColumnVector.Decimals(COLUMN, rows.size(), states, unscaled)));
  }

  private String write(List<Row> rows, int batchRows, ExportSchema schema) throws Exception {
    try (var spill = FileChannel.open(folder.resolve("s"), CREATE, READ, WRITE, DELETE_ON_CLOSE);
        OutputStream out = Files.newOutputStream(folder.resolve("f.parquet"))) {
      var sorter = new MonthSorter(schema, spill);
      for (int from = 0; from < rows.size(); from += batchRows) {
        sorter.add(batch(rows.subList(from, Math.min(rows.size(), from + batchRows))));
      }
      return sorter.writeTo(out);
    }
  }

  @Test
  void theFileHasTheSortedRowsHoweverTheyWereBatched() throws Exception {
    List<Row> rows = rows(new Random(1));
    var schema = new ExportSchema(List.of(COLUMN), Set.of("x[m]"));
    assertThat(write(rows, 777, schema)).isEqualTo(write(rows, 8_192, schema));
    rows.sort(Comparator.comparing(Row::station).thenComparingLong(Row::time));
    try (Connection duckDb = DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = duckDb.createStatement();
        ResultSet result =
            statement.executeQuery(
                "SELECT network, station, epoch_us(time), \"x[m]\" FROM '%s/f.parquet'"
                    .formatted(folder))) {
      for (Row row : rows) {
        assertThat(result.next()).isTrue();
        assertThat(new StationKey(result.getString(1), result.getString(2)))
            .isEqualTo(row.station());
        assertThat(result.getLong(3)).isEqualTo(row.time());
        assertThat(result.getBigDecimal(4))
            .isEqualTo(
                row.state() < 0
                    ? null
                    : BigDecimal.valueOf(row.unscaled(), row.state()).setScale(18));
      }
      assertThat(result.next()).isFalse();
    }
  }

  @Test
  void repeatedRowsAndUnknownColumnsFail() {
    var row = new Row(STATION, 5, 1, (byte) 0);
    assertThatThrownBy(
            () -> write(List.of(row, row), 1, new ExportSchema(List.of(COLUMN), Set.of())))
        .hasMessageContaining("1/A on 1970-01-01 twice");
    assertThatThrownBy(() -> write(List.of(row), 1, new ExportSchema(List.of(), Set.of())))
        .hasMessageContaining("x[m] appeared");
  }

  @Test
  void columnsThatDifferOnlyInCaseFail() {
    List<Column> columns = List.of(Column.decimal("x", 0, "mm"), Column.decimal("x", 0, "Mm"));
    assertThatThrownBy(() -> new ExportSchema(columns, Set.of()))
        .hasMessageContaining("x[Mm] and x[mm]");
  }

  @Test
  void aDoubleIsTheNearestOneOrRefused() {
    var random = new Random(2);
    for (int i = 0; i < 20_000; i++) {
      long unscaled = random.nextLong() % 1_000_000_000_000_000L >> random.nextInt(50);
      int scale = random.nextInt(19);
      assertThat(Doubles.of(unscaled, scale)).isEqualTo(Double.valueOf(unscaled + "e-" + scale));
    }
    assertThat(Doubles.of(35_599_999_999_999_994L, 15)).isEqualTo(35.599999999999994);
    assertThat(Doubles.of(9_007_199_254_740_993L, 0)).isNaN();
  }
}
