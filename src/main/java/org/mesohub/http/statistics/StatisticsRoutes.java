package org.mesohub.http.statistics;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Supplier;
import org.mesohub.analysis.StatisticsPlan;
import org.mesohub.analysis.StatisticsStream;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.HttpInterface;
import org.mesohub.http.HttpInterface.Audience;
import org.mesohub.http.HttpInterface.Endpoint;
import org.mesohub.http.body.ErrorFormat;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.Exchange.Content;
import org.mesohub.http.body.PreparedReads;
import org.mesohub.statistics.StatisticsRequest;
import org.mesohub.statistics.Workspace;
import org.mesohub.web.statistics.StatisticsFormats;
import org.mesohub.web.statistics.StatisticsParams;
import org.mesohub.web.statistics.StatisticsTable;
import org.mesohub.web.table.TableWriter;

/** Serves {@code /stats.FORMAT}. */
public final class StatisticsRoutes {
  public static final HttpInterface<StatisticsRoutes> INTERFACE =
      new HttpInterface<>(
          "stats",
          "/stats.csv?...   statistics by station and period",
          StatisticsParams::parse,
          ErrorFormat.TEXT,
          Audience.CLIENTS,
          (vertx, web, caches) -> new StatisticsRoutes(),
          List.of(
              Endpoint.get("/stats", (routes, e) -> routes.serve(e, "csv")),
              Endpoint.get(
                  "/stats.:format", (routes, e) -> routes.serve(e, e.pathParam("format")))));

  private void serve(Exchange exchange, String format) {
    var request =
        new StatisticsRequest(StatisticsParams.options(exchange.params()), exchange.nowMicros());
    var table =
        new StatisticsTable(request.columns().stream().map(StatisticsTable.Heading::of).toList());
    FormulaGuard guard = exchange.formulaGuard();
    Supplier<TableWriter> writers = () -> StatisticsFormats.writer(format, table.columns(), guard);
    // No key: the name of the plan's read covers the request, the clock and the stations.
    exchange.serve(
        writers.get().mediaType(),
        "",
        null,
        node ->
            StatisticsPlan.of(node, request)
                .compose(plan -> content(exchange, plan, table, writers)));
  }

  private static Future<Content> content(
      Exchange exchange,
      StatisticsPlan plan,
      StatisticsTable table,
      Supplier<TableWriter> writers) {
    return Content.of(
        PreparedReads.of(plan::prepare),
        (reads, encoder) -> {
          Workspace workspace = exchange.guard().workspace(exchange.caller().name());
          var stream = new StatisticsStream(exchange.vertx(), plan, reads.get(0), workspace);
          return new StatisticsBody(stream, table, writers.get(), encoder);
        });
  }
}
