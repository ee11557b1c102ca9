package org.mesohub.http.pages;

import io.vertx.core.Future;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.body.Content;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.PreparedReads;
import org.mesohub.http.statistics.StatisticsRoutes;
import org.mesohub.http.wire.pages.FileZones;
import org.mesohub.http.wire.pages.ReadableReports;
import org.mesohub.http.wire.pages.ReadableStatistics;
import org.mesohub.http.wire.statistics.StatisticsParams;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.observation.StationKey;
import org.mesohub.weather.statistics.RequestZone;
import org.mesohub.weather.statistics.StationZones;
import org.mesohub.weather.statistics.StatisticsOptions;

/**
 * Serves the CSV files and workbooks of the Data page, which have labels, unit symbols and local
 * times. The parameters are those of {@code /stats}.
 */
final class ReadableFiles {
  private static final String NAMES =
      "format station network var from to zone units qc scope partial token";

  private ReadableFiles() {}

  /** Not cached: it is made of two reads, of which the first is seldom finished. */
  static void reports(Exchange exchange) {
    OutputFormat format = format(exchange, NAMES);
    withZones(
        exchange,
        zones -> {
          var reports = new ReadableReports(exchange.params(), zones, exchange.nowMicros());
          var content =
              new Content(
                  new PreparedReads(List.of()),
                  (reads, encoder) -> new ReportsBody(exchange, reports, format, encoder));
          exchange
              .respond()
              .serve(mediaType(format), "", null, () -> Future.succeededFuture(content));
        });
  }

  static void statistics(Exchange exchange) {
    OutputFormat format = format(exchange, NAMES + " every empty");
    StatisticsOptions options = StatisticsParams.options(exchange.params());
    withZones(
        exchange,
        zones ->
            StatisticsRoutes.serve(
                exchange,
                options,
                mediaType(format),
                zones.heading(),
                result -> {
                  var table = new ReadableStatistics(result.columns(), zones);
                  return new StatisticsRoutes.Output(table::rows, table.writer(format));
                }));
  }

  private static OutputFormat format(Exchange exchange, String allowed) {
    exchange.params().allow(Set.of(allowed.split(" ", -1)));
    return OutputFormat.parse(exchange.params().choice("format", "csv", "xlsx"));
  }

  private static String mediaType(OutputFormat format) {
    return format.writer(List.of(), FormulaGuard.ON).mediaType();
  }

  private static void withZones(Exchange exchange, Consumer<FileZones> next) {
    String choice =
        exchange.params().has("zone") ? exchange.params().get("zone") : StationZones.OWN;
    if (!RequestZone.needsStations(choice)) {
      next.accept(new FileZones(RequestZone.parse(choice)));
      return;
    }
    exchange.then(
        exchange
            .context()
            .meaning(StatisticsParams.selection(exchange.params()))
            .compose(exchange.context()::stations)
            .compose(stations ->
                exchange.onWorker(() -> {
                  var zones = new HashMap<StationKey, ZoneId>();
                  stations.stream()
                      .filter(one -> one.rows() > 0)
                      .forEach(one ->
                          zones.put(
                              one.key(), StationZones.of(choice, one.key(), one).normalized()));
                  return new FileZones(zones);
                })),
        next);
  }
}
