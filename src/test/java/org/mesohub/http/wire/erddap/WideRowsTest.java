package org.mesohub.http.wire.erddap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.wire.table.TableColumns;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;

class WideRowsTest {
  private static final Dataset DATASET =
      new Dataset("observations", "", "x", 1, 0, 0, List.of(), Set.of());
  private static final int BATCH_ROWS = 8_192;

  @ParameterizedTest
  @EnumSource(names = {"csv", "json", "jsonlKVP", "htmlTable", "parquet"})
  void aPieceOfWideRowsIsSmall(FileType format) {
    TableAnswer table = table(format, 4_000);
    var out = new ByteBuilder(64);

    table.rows(rows(Math.min(BATCH_ROWS, table.pieceRows(rows(BATCH_ROWS)))), out);

    assertThat(out.size()).isBetween(1, 8 << 20);
  }

  @Test
  void aPieceOfEventsIsSmallThoughEachRepeatsLongNames() {
    List<Column> stored =
        IntStream.range(0, 4_000)
            .mapToObj(i -> Column.decimal("x".repeat(60) + i, 0, "m"))
            .toList();
    var events = new NewRows(TableRequest.parse(DATASET, TableColumns.of(stored), "", 0));

    assertThat(events.pieceRows(rows(BATCH_ROWS)) * 4_000 * 64).isBetween(1, 8 << 20);
  }

  @Test
  void narrowRowsAreNotCut() {
    assertThat(table(FileType.csv, 13).pieceRows(rows(BATCH_ROWS)))
        .isGreaterThanOrEqualTo(BATCH_ROWS);
  }

  @Test
  void parquetKeepsLongRowGroupsAndIsChargedForItsFooter() {
    TableAnswer table = table(FileType.parquet, 4_000);
    assertThat(table.pieceRows(rows(BATCH_ROWS))).isGreaterThanOrEqualTo(BATCH_ROWS);

    table.rows(rows(1), new ByteBuilder(64));

    assertThat(table.cells()).isGreaterThan(4_000);
  }

  private static TableAnswer table(FileType format, int width) {
    List<Column> stored =
        IntStream.range(0, width).mapToObj(i -> Column.decimal("x" + i, 0, "m")).toList();
    TableRequest request = TableRequest.parse(DATASET, TableColumns.of(stored), "", 0);
    var table =
        new TableAnswer(
            request,
            format.writer(DATASET, request.written(), FormulaGuard.ON),
            null,
            Long.MAX_VALUE);
    table.begin(List.of());
    return table;
  }

  private static ObservationBatch rows(int count) {
    return new ObservationBatch(
        count, List.of(new StationKey("1", "A")), new int[count], new long[count], List.of());
  }
}
