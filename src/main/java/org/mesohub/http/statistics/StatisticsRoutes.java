package org.mesohub.http.statistics;

import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Supplier;
import org.mesohub.analysis.StatisticsPlan;
import org.mesohub.analysis.StatisticsStream;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.HttpRoutes;
import org.mesohub.http.Web;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.PreparedReads;
import org.mesohub.http.mesonet.MesonetRoutes;
import org.mesohub.statistics.StatisticsRequest;
import org.mesohub.web.FormulaGuardParam;
import org.mesohub.web.Params;
import org.mesohub.web.statistics.StatisticsFormats;
import org.mesohub.web.statistics.StatisticsParams;
import org.mesohub.web.statistics.StatisticsTable;
import org.mesohub.web.table.TableWriter;

/** Serves {@code /stats.FORMAT}. */
public final class StatisticsRoutes {
  private final Web web;

  public StatisticsRoutes(Web web) {
    this.web = web;
  }

  public void mount(Router router) {
    HttpRoutes.getOrHead(router, "/stats").handler(rc -> handle(rc, "csv"));
    HttpRoutes.getOrHead(router, "/stats.:format")
        .handler(rc -> handle(rc, rc.pathParam("format")));
  }

  private void handle(RoutingContext rc, String format) {
    var exchange = new Exchange(web, rc);
    exchange.guarded(
        () -> {
          Params params = StatisticsParams.parse(rc.request().query());
          exchange.serve(params.get("token"), () -> serve(exchange, params, format));
        });
  }

  private void serve(Exchange exchange, Params params, String format) {
    var request = new StatisticsRequest(StatisticsParams.options(params), exchange.nowMicros());
    var table =
        new StatisticsTable(request.columns().stream().map(StatisticsTable.Heading::of).toList());
    FormulaGuard guard = FormulaGuardParam.parse(params.get("formulaguard"));
    Supplier<TableWriter> writers = () -> StatisticsFormats.writer(format, table.columns(), guard);
    String mediaType = writers.get().mediaType();
    exchange.then(
        StatisticsPlan.of(exchange.node(MesonetRoutes.scope(params)), request),
        plan ->
            exchange.stream(
                mediaType,
                PreparedReads.of(plan::prepare),
                "",
                (reads, encoder) ->
                    new StatisticsBody(
                        new StatisticsStream(
                            exchange.vertx(),
                            plan,
                            reads.get(0),
                            web.guard().workspace(exchange.caller().name())),
                        table,
                        writers.get(),
                        encoder)));
  }
}
