package org.mesohub.http.body;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.PreparedRead;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.erddap.TableBody;
import org.mesohub.http.wire.erddap.Dataset;
import org.mesohub.http.wire.erddap.FileType;
import org.mesohub.http.wire.erddap.TableAnswer;
import org.mesohub.http.wire.erddap.TableRequest;
import org.mesohub.http.wire.table.TableColumns;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.query.context.Notices;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerSources;

class AbandonedMatchingTest {
  @Test
  void closingATableStopsTheMatchingOfItsRows() {
    var dataset = new Dataset("observations", "", "x", 1, 0, 0, List.of(), Set.of());
    TableRequest request =
        TableRequest.parse(dataset, TableColumns.of(List.of()), "station&station=~\"K.*\"", 0);
    var table =
        new TableAnswer(
            request,
            FileType.csv0.writer(dataset, request.written(), FormulaGuard.ON),
            null,
            Long.MAX_VALUE);
    PreparedRead read = PreparedRead.unnamed(() -> Future.succeededFuture(new NoRows()));
    var pieces =
        new TableBody(
            null,
            read,
            columns -> table,
            null,
            new RowMemory(1 << 30).share("client"),
            Notices.acceptingFailures());
    var batch =
        new ObservationBatch(
            1, List.of(new StationKey("1", "KSLC")), new int[1], new long[1], List.of());
    var out = new ByteBuilder(64);
    assertThat(pieces.next().succeeded()).isTrue();
    table.rows(batch, out);
    assertThat(table.isEmpty()).isFalse();

    pieces.close();

    assertThatThrownBy(() -> table.rows(batch, out)).isInstanceOf(CancellationException.class);
  }

  private static final class NoRows implements AnswerStream {
    @Override
    public AnswerHeader header() {
      return new AnswerHeader(0, List.of());
    }

    @Override
    public <T> Future<T> next(Function<AnswerBatch, T> encode) {
      return Future.succeededFuture();
    }

    @Override
    public AnswerSources sources() {
      return new AnswerSources();
    }

    @Override
    public void close() {}
  }
}
