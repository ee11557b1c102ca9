package org.mesohub.http.statistics;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.access.NetworkDescriptions;
import org.mesohub.analysis.WorkbookQuery;
import org.mesohub.api.NodeApi;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.HttpInterface;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.ErrorFormat;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.PreparedReads;
import org.mesohub.web.statistics.StatisticsParams;
import org.mesohub.web.table.XlsxWriter;

/** Serves {@code /workbook.xlsx}. It is not cached: findings depend on all neighbours. */
@Internal
public record WorkbookRoute(NetworkDescriptions networks) {
  public static final HttpInterface<WorkbookRoute> INTERFACE =
      new HttpInterface<>(
          "stats",
          "/workbook.xlsx?network=...&from=2024-05&to=2024-06   daily highs, lows and rain",
          StatisticsParams::parse,
          ErrorFormat.TEXT,
          HttpInterface.Audience.CLIENTS,
          (vertx, web, caches) -> new WorkbookRoute(web.networks()),
          List.of(HttpInterface.Endpoint.get("/workbook.xlsx", WorkbookRoute::serve)));

  private void serve(Exchange exchange) {
    exchange
        .params()
        .allow(Set.of("station network from to zone units scope partial token".split(" ")));
    var none = Future.succeededFuture(new PreparedReads(List.of()));
    exchange.serve(
        XlsxWriter.MEDIA_TYPE,
        "",
        null,
        node -> Exchange.Content.of(none, (reads, encoder) -> body(exchange, node, encoder)));
  }

  private BodySource body(Exchange exchange, NodeApi node, BodyEncoder encoder) {
    var query =
        new WorkbookQuery(
            node,
            StatisticsParams.options(exchange.params()),
            exchange.nowMicros(),
            exchange.caller(),
            () -> exchange.guard().workspace(exchange.caller().name()),
            id -> networks.of(id, exchange.view()));
    return new BodySource() {
      @Override
      public Future<@Nullable Buffer> next() {
        return query.next(
            bytes -> {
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
