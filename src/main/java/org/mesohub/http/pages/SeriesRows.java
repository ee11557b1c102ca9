package org.mesohub.http.pages;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.function.Supplier;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.PreparedRead;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.BufferedBody;
import org.mesohub.http.body.Content;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.PreparedReads;
import org.mesohub.http.body.RowMemory;
import org.mesohub.http.wire.pages.Corrections;
import org.mesohub.http.wire.pages.SeriesRequest;
import org.mesohub.http.wire.pages.SeriesTable;
import org.mesohub.query.question.Question;
import org.mesohub.storage.scan.derived.Derived;

/**
 * The time series of one station over a time range, with its corrections.
 *
 * @param result the finished read, for its sources and the peers' outcomes
 */
record SeriesRows(SeriesTable table, Corrections corrections, AnswerStream result) {
  interface Renderer {
    /** Builds the bytes of {@code body}; the rows are read when {@code rows} is called. */
    Future<Buffer> render(
        BufferedBody body, Supplier<Future<SeriesRows>> rows, BodyEncoder encoder);
  }

  /**
   * Responds with a rendering of a series. Corrections are known only for this cluster's rows.
   *
   * @param key what the rendering depends on beside the series and the URL
   */
  static void serve(
      Exchange exchange, String mediaType, SeriesRequest request, String key, Renderer renderer) {
    exchange
        .respond()
        .serve(
            mediaType,
            request + " " + key,
            // Elevations may come from any day or station list.
            request.derived().stream().anyMatch(Derived::needsElevation) ? null : request.range(),
            () ->
                Content.of(
                    PreparedReads.all(
                        List.of(
                            PreparedReads.restartable(() ->
                                exchange
                                    .answerer()
                                    .table(
                                        new Question.Table(
                                            request.query(false), false, request.derived()))),
                            PreparedReads.prepare(exchange.local(), request.query(true), false))),
                    (reads, encoder) -> {
                      RowMemory.Share memory = exchange.memory();
                      return new BufferedBody(
                          memory,
                          body ->
                              renderer.render(
                                  body, () -> read(reads, request, body, memory), encoder));
                    }));
  }

  /** If the history cannot be read, the series has no corrections and is not cached. */
  private static Future<SeriesRows> read(
      List<PreparedRead> reads, SeriesRequest request, BufferedBody body, RowMemory.Share memory) {
    var table = new SeriesTable(request.displayUnits(), request.range(), request.showsRejected());
    var corrections = new Corrections(request.displayUnits());
    return body.read(
            reads.get(0),
            table::begin,
            batch -> {
              table.rows(batch.rows());
              memory.hold(table.cells());
            })
        .compose(result ->
            body.read(reads.get(1), corrections::begin, corrections::rows)
                .otherwise(failure -> {
                  body.truncate(failure);
                  return result;
                })
                .map(read -> new SeriesRows(table, corrections, result)));
  }
}
