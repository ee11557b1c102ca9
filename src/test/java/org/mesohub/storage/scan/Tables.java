package org.mesohub.storage.scan;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.wire.erddap.Dataset;
import org.mesohub.http.wire.erddap.TableAnswer;
import org.mesohub.http.wire.erddap.TableRequest;
import org.mesohub.http.wire.table.MemorySpace;
import org.mesohub.http.wire.table.SeparatedWriter;
import org.mesohub.http.wire.table.TableColumns;

/** ERDDAP tables over the results of the engine, without a node. */
final class Tables {
  private Tables() {}

  /**
   * @param rowsRead rows that the engine returned
   */
  record Table(
      String csv,
      List<AnswerSources.Source> sources,
      List<AnswerSources.Licensed> licences,
      long rowsRead) {
    /** What a client sees. */
    List<Object> response() {
      return List.of(csv, sources, licences);
    }
  }

  static TableRequest request(String query) {
    return TableRequest.parse(Dataset.ANY, TableColumns.of(World.COLUMNS), query, 0);
  }

  /** The CSV of a table that spills after every row. */
  static String readSpilling(TableRequest request, Answer answer) {
    var writer =
        new SeparatedWriter(
            request.written(), ',', SeparatedWriter.Heading.NONE, FormulaGuard.ON::apply);
    var table = new TableAnswer(request, writer, new MemorySpace(), 1);
    var out = new ByteBuilder(1_024);
    table.begin(answer.header().columns());
    for (AnswerBatch batch; (batch = answer.next()) != null; ) {
      for (int row = 0; row < batch.rows().rows(); row++) {
        table.add(batch.part(row, row + 1), out);
      }
    }
    while (!table.finish(out, Map.of())) {
      // One piece of the result per call.
    }
    return new String(out.array(), 0, out.size(), UTF_8);
  }

  static Table read(TableRequest request, Answer answer) {
    var table =
        new TableAnswer(
            request,
            new SeparatedWriter(
                request.written(), ',', SeparatedWriter.Heading.NONE, FormulaGuard.ON::apply),
            null,
            Long.MAX_VALUE);
    var out = new ByteBuilder(1_024);
    table.begin(answer.header().columns());
    long rows = 0;
    for (AnswerBatch batch; (batch = answer.next()) != null; ) {
      rows += batch.rows().rows();
      table.add(batch, out);
    }
    while (!table.finish(out, Map.of())) {
      // One piece of the result per call.
    }
    AnswerSources sources = table.sources(answer.sources());
    return new Table(
        new String(out.array(), 0, out.size(), UTF_8), sources.list(), sources.licences(), rows);
  }
}
