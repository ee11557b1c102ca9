package org.mesohub.http.pages;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.access.NetworkDescriptions;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.JsonText;
import org.mesohub.http.Completeness;
import org.mesohub.http.HttpInterface;
import org.mesohub.http.HttpInterface.Audience;
import org.mesohub.http.HttpInterface.Endpoint;
import org.mesohub.http.Web;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.BufferedBody;
import org.mesohub.http.body.Content;
import org.mesohub.http.body.ErrorFormat;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.PreparedReads;
import org.mesohub.http.body.ResponseMetadata;
import org.mesohub.http.body.TextHash;
import org.mesohub.http.metadata.MetadataCaches;
import org.mesohub.http.metadata.StationCache;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.pages.Field;
import org.mesohub.http.wire.pages.FieldRequest;
import org.mesohub.http.wire.pages.FieldVariables;
import org.mesohub.http.wire.pages.SeriesRequest;
import org.mesohub.observation.Column;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.observation.UnitSystem;
import org.mesohub.query.question.Question;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.derived.Derived;

/** Serves the data that the web UI requests: {@code /pages/...}. */
public final class PageRoutes {
  private static final String JSON = "application/json; charset=utf-8";

  /** Heap per station while a field or the holdings are built. */
  private static final long FIELD_BYTES = 512;

  static final ErrorFormat ERRORS =
      new ErrorFormat(JSON, (rc, refusal) -> JsonObject.of("error", refusal.text()).encode());

  public static final HttpInterface<PageRoutes> INTERFACE =
      new HttpInterface<>(
          "other",
          "/                a map of the stations and the state of the cluster, in a browser",
          Params::parse,
          ERRORS,
          Audience.PAGES,
          PageRoutes::new,
          List.of(
              Endpoint.get("/pages/field", PageRoutes::field),
              Endpoint.get("/pages/variables", PageRoutes::variables),
              Endpoint.get("/pages/columns", PageRoutes::ownColumns),
              Endpoint.get("/pages/series", PageRoutes::series),
              Endpoint.get("/pages/reports", (routes, e) -> ReadableFiles.reports(e)),
              Endpoint.get("/pages/statistics", (routes, e) -> ReadableFiles.statistics(e)),
              Endpoint.get("/pages/stations", PageRoutes::stations),
              Endpoint.get("/pages/networks", PageRoutes::networks),
              Endpoint.get("/pages/network-ids", PageRoutes::networkIds),
              new Endpoint<>("/pages/session", Endpoint.Kind.NODE, PageRoutes::session),
              new Endpoint<>(
                  "/pages/workbook",
                  Endpoint.Kind.CONVERSION,
                  (routes, e) -> DrawnWorkbook.serve(e)),
              Endpoint.get("/pages/holdings", PageRoutes::holdings),
              Endpoint.get("/pages/leader", PageRoutes::cluster),
              new Endpoint<>("/pages/cluster", Endpoint.Kind.NODE, PageRoutes::cluster)));

  private final Vertx vertx;
  private final MetadataCaches caches;
  private final StatusPageData status;
  private final AccessPageData access;
  private final NetworkDescriptions networks;

  // Guarded by this.
  private List<Site> hashedSites = List.of();
  private Future<String> sitesHash = Future.succeededFuture("");

  private PageRoutes(Vertx vertx, Web web, MetadataCaches caches) {
    this.vertx = vertx;
    this.caches = caches;
    this.status = new StatusPageData(web);
    this.access = new AccessPageData(web);
    this.networks = web.networks();
  }

  private static void reply(Exchange exchange, Future<JsonObject> result) {
    exchange.then(
        result,
        json -> {
          var body = new ByteBuilder(4_096);
          body.append(json.encode());
          exchange.respond().reply(JSON, body);
        });
  }

  /** The stations of a cached list or, if that fails as without a leader, of this member. */
  static Future<List<Site>> sites(Exchange exchange, Future<StationCache.Known> known) {
    return known
        .map(StationCache.Known::sites)
        .recover(failure ->
            Completeness.header(failure).isEmpty()
                ? exchange
                    .context()
                    .stations(Selection.ALL)
                    .map(all -> all.stream().map(StationCache::site).toList())
                : Future.failedFuture(failure));
  }

  private Future<List<Site>> sites(Exchange exchange, Selection selection) {

    return plausibleSites(
        exchange,
        caches.stations(
            exchange,
            selection,
            cache ->
                cache.known(
                    exchange, exchange.scope(), selection, known -> !known.sites().isEmpty())));
  }

  private Future<List<Site>> plausibleSites(Exchange exchange, Future<StationCache.Known> known) {
    return sites(
        exchange, known.compose(all -> caches.stations(exchange).plausible(exchange, all)));
  }

  private void cluster(Exchange exchange) {
    reply(exchange, status.cluster(exchange));
  }

  private void session(Exchange exchange) {
    reply(exchange, Future.succeededFuture(access.session(exchange)));
  }

  private void networkIds(Exchange exchange) {
    exchange.putDate();
    exchange.asCatalogue();
    reply(exchange, sites(exchange, Selection.ALL).map(all -> access.networks(exchange, all)));
  }

  private void stations(Exchange exchange) {
    exchange.asCatalogue();
    exchange.putDate();
    Function<List<Site>, JsonObject> search =
        exchange.params().has("near")
            ? new NearbyStations(exchange.params(), exchange.nowMicros())::json
            : new StationLookup(exchange.params(), exchange.nowMicros())::json;
    reply(
        exchange,
        sites(exchange, Selection.ALL)
            .compose(sites -> vertx.executeBlocking(() -> search.apply(sites), false))
            .map(json ->
                exchange.missing().isEmpty()
                    ? json
                    : json.put("peers", ResponseMetadata.peers(exchange.missing()))));
  }

  /** The descriptions of networks by id. */
  private void networks(Exchange exchange) {
    exchange.params().allow(Set.of("scope", "partial", "token"));
    var json = new JsonObject();
    networks
        .shownTo(exchange.view())
        .forEach((id, about) ->
            json.put(
                id,
                JsonObject.of("title", about.title(), "institution", about.institution())
                    .put("contact", about.contact())
                    .put("licence", about.licence())
                    .put("citation", about.citation())
                    .put("doi", about.doi())));
    reply(exchange, Future.succeededFuture(json));
  }

  private void holdings(Exchange exchange) {
    exchange.asCatalogue();
    exchange.params().allow(Set.of("scope", "partial", "token"));
    Future<StationCache.Known> known =
        caches.stations(exchange).known(exchange, exchange.scope(), Selection.ALL, any -> true);
    // Without the cached list, sites() falls back to one that is complete or fails.
    Future<String> warning = known.map(all -> StationCache.warning(all.readable())).otherwise("");
    exchange.then(
        plausibleSites(exchange, known),
        sites ->
            reply(
                exchange,
                exchange.withMemory(
                    FIELD_BYTES * sites.size(), () -> status.holdings(exchange, sites, warning))));
  }

  /**
   * Lists what a map of a network can show: {@code {"variables": {ID: only derived}}}; or the
   * stored numeric variables of a {@code station}, as an array.
   */
  private void variables(Exchange exchange) {
    exchange.asCatalogue();
    exchange.params().allow(Set.of("network", "station", "scope", "partial", "token"));
    String station = exchange.params().get("station");
    String network = exchange.params().get("network");
    // Without the columns, a user's text variables are listed too; their maps are empty.
    Future<List<Column>> stored =
        caches.columns(exchange).cached(Set.of(), exchange.scope()).otherwise(List.of());
    reply(
        exchange,
        sites(exchange, Selection.ALL)
            .compose(sites ->
                stored.compose(columns ->
                    vertx.executeBlocking(
                        () ->
                            JsonObject.of(
                                "variables",
                                station.isEmpty()
                                    ? FieldVariables.list(sites, network, columns)
                                    : FieldVariables.ofStation(sites, station, columns)),
                        false))));
  }

  /** Lists the numeric columns outside the dictionary: {@code {"columns": {NAME: shown unit}}}. */
  private void ownColumns(Exchange exchange) {
    exchange.asCatalogue();
    exchange.params().allow(Set.of("units", "scope", "partial", "token"));
    DisplayUnits units =
        DisplayUnits.parse(exchange.params().get("units"))
            .orElse(DisplayUnits.of(UnitSystem.METRIC));
    reply(
        exchange,
        caches
            .columns(exchange)
            .cached(Set.of(), exchange.scope())
            .map(columns -> JsonObject.of("columns", FieldVariables.ownUnits(columns, units))));
  }

  private void field(Exchange exchange) {
    exchange.asCatalogue();
    exchange.putDate();
    exchange.then(
        sites(exchange, FieldRequest.stations(exchange.params())),
        sites -> exchange.then(hash(sites), hash -> serveField(exchange, sites, hash)));
  }

  /** Hashes the station metadata that a field shows, once per list. */
  private synchronized Future<String> hash(List<Site> sites) {
    if (hashedSites != sites) {
      hashedSites = sites;
      sitesHash = vertx.executeBlocking(() -> TextHash.of(Field.told(sites)), false);
    }
    return sitesHash;
  }

  private void serveField(Exchange exchange, List<Site> sites, String hash) {
    FieldRequest request = FieldRequest.parse(exchange.params(), sites, exchange.nowMicros());
    BiFunction<List<PreparedRead>, BodyEncoder, BodySource> json =
        (reads, encoder) ->
            new BufferedBody(
                exchange.memory(),
                body ->
                    exchange.withMemory(
                        FIELD_BYTES * sites.size(),
                        () -> renderField(reads.get(0), request, sites, body, encoder)));
    exchange
        .respond()
        .serve(
            JSON,
            request + " " + hash,
            // Elevations may come from any day or station list.
            request.derived().stream().anyMatch(Derived::needsElevation) ? null : request.range(),
            () ->
                Content.of(
                    PreparedReads.of(() ->
                        exchange
                            .answerer()
                            .table(new Question.Table(request.query(), false, request.derived()))),
                    json));
  }

  private Future<Buffer> renderField(
      PreparedRead read,
      FieldRequest request,
      List<Site> sites,
      BufferedBody body,
      BodyEncoder encoder) {
    var field = new Field(request);
    return body.read(read, field::begin, batch -> field.rows(batch.rows()))
        .compose(result ->
            vertx.executeBlocking(
                () -> encoder.finish(field.json(sites, ResponseMetadata.members(result))), false));
  }

  private void series(Exchange exchange) {
    SeriesRequest request =
        SeriesRequest.parse(exchange.params(), exchange.nowMicros(), Set.of(SeriesRequest.DERIVED));
    SeriesRows.serve(
        exchange,
        JSON,
        request,
        "",
        (body, rows, encoder) ->
            rows.get()
                .compose(read -> vertx.executeBlocking(() -> encoder.finish(json(read)), false)));
  }

  private static ByteBuilder json(SeriesRows rows) {
    var out = new ByteBuilder(64 * 1024);
    JsonText.append(
        out,
        json -> {
          rows.table().write(json);
          rows.corrections().write(json);
          JsonText.encoded(json, ResponseMetadata.members(rows.result()));
        });
    out.append('\n');
    return out;
  }
}
