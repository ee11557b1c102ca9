package org.mesohub.http.statistics;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.access.NetworkDescriptions;
import org.mesohub.analysis.StatisticsQuery;
import org.mesohub.api.ApiException;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.StationEdits;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.HttpInterface;
import org.mesohub.http.HttpInterface.Audience;
import org.mesohub.http.HttpInterface.Endpoint;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.BufferedBody;
import org.mesohub.http.body.ErrorFormat;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.Exchange.Content;
import org.mesohub.http.body.PreparedReads;
import org.mesohub.http.body.RowMemory;
import org.mesohub.http.metadata.MetadataCaches;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.Selection;
import org.mesohub.station.Edit;
import org.mesohub.station.NetworkDescription;
import org.mesohub.statistics.StatisticsRow;
import org.mesohub.web.Site;
import org.mesohub.web.report.Report;
import org.mesohub.web.report.ReportHtml;
import org.mesohub.web.report.ReportRequest;
import org.mesohub.web.report.ReportXlsx;
import org.mesohub.web.table.XlsxWriter;

/** Serves {@code /report.html} and {@code /report.xlsx}. */
public final class ReportRoutes {
  /** The heap of a row of statistics, with its share of the figures that are made of it. */
  private static final long ROW_BYTES = 400;

  /** Days end on a quarter of an hour in every zone. */
  private static final long CLOCK_STEP_MICROS = 900_000_000;

  public static final HttpInterface<ReportRoutes> INTERFACE =
      new HttpInterface<>(
          "stats",
          "/report.html?station=...&month=2024-05   a printable climate summary; also .xlsx",
          ReportRequest::params,
          ErrorFormat.TEXT,
          Audience.CLIENTS,
          (vertx, web, caches) -> new ReportRoutes(caches, web.networks()),
          List.of(
              Endpoint.get(
                  "/report.html",
                  (routes, e) -> routes.serve(e, ReportHtml.MEDIA_TYPE, ReportHtml::of)),
              Endpoint.get(
                  "/report.xlsx",
                  (routes, e) -> routes.serve(e, XlsxWriter.MEDIA_TYPE, ReportXlsx::of))));

  private final MetadataCaches caches;
  private final NetworkDescriptions networks;

  private ReportRoutes(MetadataCaches caches, NetworkDescriptions networks) {
    this.caches = caches;
    this.networks = networks;
  }

  private void serve(Exchange exchange, String mediaType, Function<Report, byte[]> render) {
    long now = exchange.nowMicros();
    var request = ReportRequest.of(exchange.params(), now - Math.floorMod(now, CLOCK_STEP_MICROS));
    request.validate();
    exchange.then(
        site(exchange, request),
        site -> {
          NetworkDescription network = networks.of(site.key().network(), exchange.view());
          var call = new Call(exchange, request, site, network, render);
          // The name of the read covers the rows and the rules, but not who may list these.
          boolean isAnonymous = exchange.caller().scope().publicOnly();
          exchange.serve(
              mediaType,
              List.of(request.nowMicros(), site, network, isAnonymous).toString(),
              null,
              node ->
                  StatisticsQuery.of(node, request.statistics(site), now)
                      .compose(
                          query ->
                              Content.of(
                                  PreparedReads.of(query::prepare),
                                  (reads, encoder) -> call.body(query, reads.get(0), encoder))));
        });
  }

  private Future<Site> site(Exchange exchange, ReportRequest request) {
    exchange.local().checkAccess(request.selection());
    Selection named = exchange.local().canonical(request.selection());
    return caches
        .stations(exchange, named, cache -> cache.confirmed(exchange, exchange.scope(), named))
        .map(
            known -> {
              known.readable().requireComplete(TimeRange.ALL);
              List<Site> sites =
                  known.sites().stream().filter(one -> one.keys().anyMatch(named::covers)).toList();
              return found(() -> request.only(sites));
            });
  }

  private static <T> T found(Supplier<T> step) {
    try {
      return step.get();
    } catch (ReportRequest.NoDataException e) {
      throw new ApiException(ApiException.Reason.NOT_FOUND, String.valueOf(e.getMessage()));
    }
  }

  private record Call(
      Exchange exchange,
      ReportRequest request,
      Site site,
      NetworkDescription network,
      Function<Report, byte[]> render) {

    BodySource body(StatisticsQuery query, PreparedRead read, BodyEncoder encoder) {
      String caller = exchange.caller().name();
      var result = query.open(exchange.vertx(), read, () -> exchange.guard().workspace(caller));
      RowMemory.Share memory = exchange.memory();
      Supplier<Future<Buffer>> build =
          () -> {
            var rows = new ArrayList<StatisticsRow>();
            return drain(result, rows, memory)
                .compose(drained -> rules(read.commit()))
                .compose(
                    rules ->
                        exchange
                            .vertx()
                            .executeBlocking(
                                () -> encoder.finish(bytes(rows, result, rules)), false));
          };
      return BodySource.closing(new BufferedBody(memory, body -> build.get()), result::close);
    }

    private static Future<Void> drain(
        StatisticsQuery.Result result, List<StatisticsRow> into, RowMemory.Share memory) {
      return result
          .next(
              rows -> {
                memory.holdBytes(ROW_BYTES * (into.size() + rows.size()));
                return into.addAll(rows);
              })
          .compose(more -> more ? drain(result, into, memory) : Future.succeededFuture());
    }

    /** Null for a reader without a token. */
    private Future<@Nullable List<Edit>> rules(long commit) {
      if (exchange.caller().scope().publicOnly()) {
        return Future.succeededFuture();
      }
      var station = new StationSelector(site.key().network(), site.key().station());
      Selection selection = Selection.ALL.withStations(List.of(station));
      return exchange
          .local()
          .edits()
          .list(
              new StationEdits.Filter(
                  selection, Set.of("flag", "adjust"), false, commit, any -> true))
          .map(entries -> entries.stream().map(StationEdits.Entry::edit).toList());
    }

    private ByteBuilder bytes(
        List<StatisticsRow> rows, StatisticsQuery.Result result, @Nullable List<Edit> rules) {
      var provenance =
          new Report.Provenance(
              site,
              network,
              rules,
              result.sources().list(),
              result.removedValues(),
              result.peers().stream()
                  .filter(PeerOutcome::isIncomplete)
                  .map(PeerOutcome::cluster)
                  .toList());
      byte[] bytes = render.apply(found(() -> Report.of(request, rows, provenance)));
      var out = new ByteBuilder(bytes.length);
      out.append(bytes);
      return out;
    }
  }
}
