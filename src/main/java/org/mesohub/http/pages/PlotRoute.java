package org.mesohub.http.pages;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.admission.Turns;
import org.mesohub.api.routing.Scope;
import org.mesohub.http.HttpInterface;
import org.mesohub.http.HttpInterface.Audience;
import org.mesohub.http.HttpInterface.Endpoint;
import org.mesohub.http.body.BufferedBody;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.ResponseMetadata;
import org.mesohub.http.metadata.MetadataCaches;
import org.mesohub.http.metadata.StationCache;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.pages.Meteogram;
import org.mesohub.http.wire.pages.SeriesRequest;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.query.context.Selected;
import org.mesohub.storage.scan.AnswerSources.Source;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.statistics.StationZones;

/** Serves {@code /plot.png}: the meteogram of a station as an image with a stable URL. */
public final class PlotRoute {
  public static final HttpInterface<PlotRoute> INTERFACE =
      new HttpInterface<>(
          "other",
          "/plot.png?...    the meteogram of a station",
          Params::parse,
          PageRoutes.ERRORS,
          Audience.PAGES,
          (vertx, web, caches) -> new PlotRoute(vertx, caches),
          List.of(Endpoint.get("/plot.png", PlotRoute::serve)));

  private static final int WIDTH_DEFAULT = 1_350;
  private static final int WIDTH_MIN = 300;

  /** A plot of this width takes 15 MB while it is drawn. */
  private static final int WIDTH_MAX = 2_400;

  /** Plots that are drawn concurrently. */
  private static final int DRAWN_MAX = 2;

  /** Most sources named on a plot, and the longest text for them. */
  private static final int NAMED_MAX = 2;

  private static final int LENGTH_MAX = 90;

  private final MetadataCaches caches;
  private final WorkerExecutor workers;

  private PlotRoute(Vertx vertx, MetadataCaches caches) {
    this.caches = caches;
    this.workers = vertx.createSharedWorkerExecutor("mesohub-plot", DRAWN_MAX);
  }

  private void serve(Exchange exchange) {
    StationSelector named = SeriesRequest.station(exchange.params());
    if (!named.network().isEmpty() || named.station().isEmpty()) {
      serve(exchange, named);
      return;
    }
    var anyNetwork = Selection.ALL.withStations(List.of(named));
    exchange.then(
        exchange.context().select(anyNetwork, 0),
        selected -> {
          Selection meant = selected.selection();
          Future<StationCache.Known> known =
              caches.stations(
                  exchange, meant, cache -> cache.confirmed(exchange, exchange.scope(), meant));
          exchange.then(
              PageRoutes.sites(exchange, known),
              sites -> serve(exchange, inItsNetwork(named, sites, selected)));
        });
  }

  private static StationSelector inItsNetwork(
      StationSelector named, List<Site> sites, Selected selected) {
    List<String> ids = StationKey.unicodeForms(named.station());
    List<String> networks =
        sites.stream()
            .filter(site -> site.keys().map(StationKey::station).anyMatch(ids::contains))
            .filter(site -> !selected.namesakes().test(site.keys().toList()))
            .map(site -> site.key().network())
            .distinct()
            .toList();
    if (networks.size() != 1) {
      throw new InvalidQueryException(
          "station: '%s' is %s; write NETWORK/STATION such as 1/KSLC"
              .formatted(
                  named.station(),
                  networks.isEmpty()
                      ? "unknown"
                      : "in the networks " + String.join(", ", networks)));
    }
    return new StationSelector(networks.get(0), named.station());
  }

  private void serve(Exchange exchange, StationSelector named) {
    int width = width(exchange.params());
    StationKey key = SeriesRequest.key(exchange.params(), named);
    Scope scope = exchange.scope();
    var station = Selection.ALL.withStations(List.of(named));
    Future<StationCache.Known> known =
        caches.stations(
            exchange,
            station,
            cache ->
                cache
                    .local()
                    .compose(own ->
                        site(exchange, own.sites(), station).isPresent()
                            ? Future.succeededFuture(own)
                            : cache.confirmed(exchange, scope, station)));
    exchange.then(
        PageRoutes.sites(exchange, known),
        sites -> {
          Optional<Site> site = site(exchange, sites, station);
          SeriesRequest request = parse(exchange, named, site.orElse(Site.of(key)));
          Optional<String> name = site.map(one -> one.asAt(request.range().toMicros() - 1).name());
          String record =
              site.filter(one -> one.rows() > 0).map(one -> record(one, request)).orElse("");
          SeriesRows.Renderer png =
              (body, rows, encoder) ->
                  inSlot(
                      exchange,
                      body,
                      () -> rows.get().compose(read -> draw(read, request, width, name, record)));
          SeriesRows.serve(exchange, "image/png", request, name + record, png);
        });
  }

  /**
   * The period of record if the plot lies outside it; otherwise empty, so that new rows do not
   * change the cache key.
   */
  private static String record(Site site, SeriesRequest request) {
    return request.range().overlapsClosed(site.firstMicros(), site.lastMicros())
        ? ""
        : "the record runs from %s to %s"
            .formatted(Day.of(site.firstMicros()), Day.of(site.lastMicros()));
  }

  private static SeriesRequest parse(Exchange exchange, StationSelector named, Site site) {
    Params params = exchange.params();
    ZoneId zone = StationZones.of(params.get("zone"), site.key(), site).normalized();
    return SeriesRequest.parse(params, exchange.nowMicros(), Set.of("width"), named, zone);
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

  private static Future<Buffer> inSlot(
      Exchange exchange, BufferedBody body, Supplier<Future<Buffer>> plot) {
    Turns slots = exchange.guard().plots();
    return slots
        .enter(exchange.caller(), body::isOpen)
        .compose(entered ->
            Future.<Void>succeededFuture() // turns an exception into a failed future
                .compose(now -> plot.get())
                .onComplete(drawn -> slots.leave(exchange.caller())));
  }

  /**
   * @param name empty when no station is known by this id
   */
  private Future<Buffer> draw(
      SeriesRows rows, SeriesRequest request, int width, Optional<String> name, String record) {
    if (name.isEmpty() && rows.table().size() == 0) {
      throw new ApiException(
          Reason.NOT_FOUND,
          "station: "
              + request.station()
              + " is unknown; /v2/stations/metadata lists the stations");
    }
    // An image is displayed without its headers, so the title carries the warning.
    String missing = ResponseMetadata.incomplete(rows.result().peers());
    String title = missing.isEmpty() ? name.orElse("") : "INCOMPLETE (" + missing + ")";
    String credit = credit(rows.result().sources().list());
    return workers.executeBlocking(
        () ->
            Buffer.buffer(
                new Meteogram(request, rows.table(), rows.corrections())
                    .png(width, title, credit, record)),
        false);
  }

  /** Finds the requested station, resolving aliases of its network. */
  private static Optional<Site> site(Exchange exchange, List<Site> sites, Selection station) {
    Selection canonical = exchange.local().canonical(station);
    return sites.stream()
        .filter(site ->
            canonical.stations().stream().anyMatch(one -> site.keys().anyMatch(one::matches)))
        .findFirst();
  }

  /** The first sources; a month of hourly files has too many to name. */
  private static String credit(List<Source> sources) {
    List<String> from = sources.stream().map(ResponseMetadata::text).distinct().toList();
    if (from.isEmpty()) {
      return "Mesohub";
    }
    String named = String.join(", ", from.subList(0, Math.min(NAMED_MAX, from.size())));
    return "Mesohub, from "
        + (named.length() <= LENGTH_MAX ? named : named.substring(0, LENGTH_MAX) + "…")
        + (from.size() > NAMED_MAX ? " and " + (from.size() - NAMED_MAX) + " more" : "");
  }
}
