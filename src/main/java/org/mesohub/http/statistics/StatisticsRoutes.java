package org.mesohub.http.statistics;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.HttpInterface;
import org.mesohub.http.HttpInterface.Audience;
import org.mesohub.http.HttpInterface.Endpoint;
import org.mesohub.http.body.Content;
import org.mesohub.http.body.ErrorFormat;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.PreparedReads;
import org.mesohub.http.wire.statistics.StatisticsFormats;
import org.mesohub.http.wire.statistics.StatisticsParams;
import org.mesohub.http.wire.statistics.StatisticsTable;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.TableWriter;
import org.mesohub.query.question.Question;
import org.mesohub.query.question.StatisticsAnswer;
import org.mesohub.query.question.StatisticsResult;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRow;

/** Serves {@code /stats.FORMAT} and {@code /indices.FORMAT}. */
public final class StatisticsRoutes {
  public static final HttpInterface<StatisticsRoutes> INTERFACE =
      new HttpInterface<>(
          "stats",
          "/stats.csv?...   statistics by station and period; /indices.csv?... climate indices",
          StatisticsParams::parse,
          ErrorFormat.TEXT,
          Audience.CLIENTS,
          (vertx, web, caches) -> new StatisticsRoutes(),
          List.of(
              Endpoint.get("/stats", (routes, e) -> routes.serve(e, "csv", false)),
              Endpoint.get(
                  "/stats.:format", (routes, e) -> routes.serve(e, e.pathParam("format"), false)),
              Endpoint.get("/indices", (routes, e) -> routes.serve(e, "csv", true)),
              Endpoint.get(
                  "/indices.:format",
                  (routes, e) -> routes.serve(e, e.pathParam("format"), true))));

  private void serve(Exchange exchange, String format, boolean ofIndices) {
    StatisticsOptions options = StatisticsParams.options(exchange.params());
    if (ofIndices == options.indices.isEmpty()) {
      throw new InvalidQueryException(
          ofIndices
              ? "index: name the indices, as in index=FD,CDD,Rx5day or index=all"
              : "index: does not apply to /stats; request /indices." + format);
    }
    FormulaGuard guard = exchange.formulaGuard();
    serve(
        exchange,
        options,
        StatisticsFormats.writer(format, new StatisticsTable(List.of()).columns(), guard)
            .mediaType(),
        "",
        result -> {
          var table = StatisticsTable.of(result.columns(), result.indexColumns());
          return new Output(table::rows, StatisticsFormats.writer(format, table.columns(), guard));
        });
  }

  /** How the rows of statistics become a file. */
  public record Output(Function<List<StatisticsRow>, Rows> rows, TableWriter writer) {}

  /**
   * @param key what the output depends on; the name of the query's read covers the request, the
   *     clock and the stations
   * @param outputs called with the first rows
   */
  public static void serve(
      Exchange exchange,
      StatisticsOptions options,
      String mediaType,
      String key,
      Function<StatisticsResult, Output> outputs) {
    exchange
        .respond()
        .serve(
            mediaType,
            key,
            null,
            () ->
                exchange
                    .answerer()
                    .statistics(new Question.Statistics(options, exchange.nowMicros()))
                    .compose(query -> content(exchange, query, outputs)));
  }

  private static Future<Content> content(
      Exchange exchange, StatisticsAnswer query, Function<StatisticsResult, Output> outputs) {
    return Content.of(
        PreparedReads.of(query::prepare),
        (reads, encoder) -> {
          var stream = query.open(exchange.vertx(), reads.get(0), exchange::workspace);
          return new StatisticsBody(stream, exchange.notices(), outputs, encoder);
        });
  }
}
