package org.mesohub.http.statistics;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.HttpInterface;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.Content;
import org.mesohub.http.body.ErrorFormat;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.PreparedReads;
import org.mesohub.http.wire.statistics.StatisticsParams;
import org.mesohub.http.wire.table.XlsxWriter;
import org.mesohub.query.question.Question;
import org.mesohub.query.question.WorkbookQuery;

/** Serves {@code /workbook.xlsx}. It is not cached: findings depend on all neighbours. */
@Internal
public final class WorkbookRoute {
  public static final HttpInterface<WorkbookRoute> INTERFACE =
      new HttpInterface<>(
          "stats",
          "/workbook.xlsx?network=...&from=2024-05&to=2024-06   daily highs, lows and rain",
          StatisticsParams::parse,
          ErrorFormat.TEXT,
          HttpInterface.Audience.CLIENTS,
          (vertx, web, caches) -> new WorkbookRoute(),
          List.of(HttpInterface.Endpoint.get("/workbook.xlsx", WorkbookRoute::serve)));

  private void serve(Exchange exchange) {
    exchange
        .params()
        .allow(
            Set.of(
                "station network group from to zone units as-of scope partial token".split(" ")));
    var question =
        new Question.Workbook(StatisticsParams.options(exchange.params()), exchange.nowMicros());
    exchange
        .respond()
        .serve(
            XlsxWriter.MEDIA_TYPE,
            "",
            null,
            () ->
                exchange
                    .answerer()
                    .workbook(question)
                    .map(query ->
                        new Content(
                            new PreparedReads(List.of()),
                            (reads, encoder) -> body(query, encoder))));
  }

  private static BodySource body(WorkbookQuery query, BodyEncoder encoder) {
    return new BodySource() {
      @Override
      public Future<@Nullable Buffer> next() {
        return query.next(bytes -> {
          var out = new ByteBuilder(bytes.length);
          out.append(bytes);
          return query.hasEnded() ? encoder.finish(out) : encoder.encode(out);
        });
      }

      @Override
      public void close() {
        query.close();
      }
    };
  }
}
