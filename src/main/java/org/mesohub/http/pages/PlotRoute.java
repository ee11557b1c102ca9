package org.mesohub.http.pages;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.mesohub.admission.Turns;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Caller;
import org.mesohub.api.PreparedRead;
import org.mesohub.http.Web;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.BufferedBody;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.ResponseMetadata;
import org.mesohub.http.body.RowMemory;
import org.mesohub.http.mesonet.MesonetRoutes;
import org.mesohub.http.metadata.MetadataCaches;
import org.mesohub.http.metadata.StationCache;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.AnswerSources.Source;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.query.Selection;
import org.mesohub.routing.Scope;
import org.mesohub.web.Params;
import org.mesohub.web.Site;
import org.mesohub.web.pages.Meteogram;
import org.mesohub.web.pages.SeriesRequest;

/** Serves {@code /plot.png}: the meteogram of a station as an image with a stable URL. */
final class PlotRoute {
  private static final int WIDTH_DEFAULT = 1_350;
  private static final int WIDTH_MIN = 300;

  /** A picture of this width takes 15 MB while it is drawn. */
  private static final int WIDTH_MAX = 2_400;

  /** Pictures drawn at once. */
  private static final int DRAWN_MAX = 2;

  /** Sources named on a picture, and the longest text for them. */
  private static final int NAMED_MAX = 2;

  private static final int LENGTH_MAX = 90;

  private final Web web;
  private final MetadataCaches caches;
  private final WorkerExecutor workers;

  PlotRoute(Vertx vertx, Web web, MetadataCaches caches) {
    this.web = web;
    this.caches = caches;
    this.workers = vertx.createSharedWorkerExecutor("mesohub-plot", DRAWN_MAX);
  }

  void handle(Exchange exchange, Params params) {
    SeriesRequest request = SeriesRequest.parse(params, exchange.nowMicros(), Set.of("width"));
    int width = width(params);
    Scope scope = MesonetRoutes.scope(params);
    var network =
        new Selection(
            TimeRange.ALL, request.query(false).selection().stations(), Set.of(), null, List.of());
    Future<StationCache.Known> known =
        caches
            .stations(exchange)
            .local()
            .compose(
                own ->
                    site(exchange, own.sites(), request).isPresent()
                        ? Future.succeededFuture(own)
                        : caches.stations(exchange).confirmed(exchange, scope, network));
    exchange.then(
        PageRoutes.sites(exchange, scope, known),
        sites -> {
          Optional<String> name = site(exchange, sites, request).map(Site::name);
          exchange.unlessUnchanged(
              request.range(),
              scope,
              List.of(request, name),
              () ->
                  exchange.stream(
                      "image/png",
                      SeriesRows.prepare(exchange, request, scope),
                      request + " " + name,
                      (reads, packer) -> picture(exchange, reads, request, width, name)));
        });
  }

  private static int width(Params params) {
    if (!params.has("width")) {
      return WIDTH_DEFAULT;
    }
    double width = params.numbers("width", "a number of pixels", 1)[0];
    if (!(width >= WIDTH_MIN && width <= WIDTH_MAX)) {
      throw new InvalidQueryException(
          "width: expected pixels from %d to %d".formatted(WIDTH_MIN, WIDTH_MAX));
    }
    return (int) width;
  }

  /**
   * @param name empty when no station is known by this id
   */
  private BodySource picture(
      Exchange exchange,
      List<PreparedRead> reads,
      SeriesRequest request,
      int width,
      Optional<String> name) {
    RowMemory.Share own = exchange.memory();
    return new BufferedBody(
        own,
        whole ->
            inTurn(
                exchange.caller(),
                whole,
                () ->
                    SeriesRows.read(reads, request, whole, own)
                        .compose(rows -> draw(rows, request, width, name))));
  }

  private Future<Buffer> inTurn(
      Caller caller, BufferedBody whole, Supplier<Future<Buffer>> picture) {
    Turns turns = web.guard().pictures();
    return turns
        .enter(caller, whole::isWanted)
        .compose(
            entered ->
                Future.<Void>succeededFuture()
                    .compose(now -> picture.get())
                    .onComplete(made -> turns.leave(caller)));
  }

  private Future<Buffer> draw(
      SeriesRows rows, SeriesRequest request, int width, Optional<String> name) {
    if (name.isEmpty() && rows.table().size() == 0) {
      throw new ApiException(
          Reason.NOT_FOUND,
          "station: "
              + request.station()
              + " is unknown; /v2/stations/metadata lists the stations");
    }
    // A picture is shown without its headers.
    String missing = ResponseMetadata.incomplete(rows.answer().peers());
    String title = missing.isEmpty() ? name.orElse("") : "INCOMPLETE (" + missing + ")";
    String credit = credit(rows.answer().sources().list());
    return workers.executeBlocking(
        () ->
            Buffer.buffer(
                new Meteogram(request, rows.table(), rows.corrections()).png(width, title, credit)),
        false);
  }

  /** As lists or rows have it; networks have several names. */
  private static Optional<Site> site(Exchange exchange, List<Site> sites, SeriesRequest request) {
    Selection meant = exchange.local().canonical(request.query(false).selection());
    return sites.stream()
        .filter(site -> meant.stations().stream().anyMatch(one -> one.matches(site.key())))
        .findFirst();
  }

  /** The first sources; a month of hourly files has too many to name. */
  private static String credit(List<Source> sources) {
    List<String> from =
        sources.stream()
            .map(
                source ->
                    (source.cluster().isEmpty() ? "" : source.cluster() + "/")
                        + source.source()
                        + (source.licence().isEmpty() ? "" : " (" + source.licence() + ")"))
            .distinct()
            .toList();
    if (from.isEmpty()) {
      return "Mesohub";
    }
    String named = String.join(", ", from.subList(0, Math.min(NAMED_MAX, from.size())));
    return "Mesohub, from "
        + (named.length() <= LENGTH_MAX ? named : named.substring(0, LENGTH_MAX) + "…")
        + (from.size() > NAMED_MAX ? " and " + (from.size() - NAMED_MAX) + " more" : "");
  }
}
