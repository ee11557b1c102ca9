package org.mesohub.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.mesohub.format.ByteBuilder;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.web.erddap.Dataset;
import org.mesohub.web.erddap.FileType;
import org.mesohub.web.erddap.TableAnswer;
import org.mesohub.web.erddap.TableRequest;
import org.mesohub.web.table.TableColumns;

class AbandonedMatchingTest {
  @Test
  void closingATableStopsTheMatchingOfItsRows() {
    var dataset = new Dataset("observations", "", "x", 1, 0, 0, List.of(), Set.of());
    TableRequest request =
        TableRequest.parse(dataset, TableColumns.of(List.of()), "station&station=~\"K.*\"", 0);
    var table = new TableAnswer(request, FileType.csv0.writer(dataset, request.written()));
    var pieces = new TablePieces(null, null, table, null, new RowMemory(1 << 30).share("client"));
    var batch =
        new ObservationBatch(
            1, List.of(new StationKey("1", "KSLC")), new int[1], new long[1], List.of());
    var out = new ByteBuilder(64);
    table.begin(List.of());
    table.rows(batch, out);
    assertThat(table.isEmpty()).isFalse();

    pieces.close();

    assertThatThrownBy(() -> table.rows(batch, out)).isInstanceOf(CancellationException.class);
  }
}
