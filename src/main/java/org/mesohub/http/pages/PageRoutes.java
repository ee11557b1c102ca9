package org.mesohub.http.pages;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.Refusal;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.Completeness;
import org.mesohub.http.Web;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.BufferedBody;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.PreparedReads;
import org.mesohub.http.body.ResponseMetadata;
import org.mesohub.http.body.RowMemory;
import org.mesohub.http.body.TextHash;
import org.mesohub.http.mesonet.MesonetRoutes;
import org.mesohub.http.metadata.MetadataCaches;
import org.mesohub.http.metadata.StationCache;
import org.mesohub.query.Selection;
import org.mesohub.routing.Scope;
import org.mesohub.web.Params;
import org.mesohub.web.Site;
import org.mesohub.web.pages.Field;
import org.mesohub.web.pages.FieldRequest;
import org.mesohub.web.pages.SeriesRequest;

/** The routes of the web UI and of the data that it requests: {@code /} and {@code /pages/...}. */
public final class PageRoutes {
  private static final String JSON = "application/json; charset=utf-8";

  /** Heap per station while a field or the holdings are built. */
  private static final long FIELD_BYTES = 512;

  private final Vertx vertx;
  private final Web web;
  private final MetadataCaches caches;
  private final StaticAssets files;
  private final StatusPageData status;
  private final PlotRoute plot;

  // Guarded by this.
  private List<Site> toldOf = List.of();
  private Future<String> told = Future.succeededFuture("");

  public PageRoutes(Vertx vertx, Web web, MetadataCaches caches) {
    this.vertx = vertx;
    this.web = web;
    this.caches = caches;
    this.files = new StaticAssets(vertx, web);
    this.status = new StatusPageData(web);
    this.plot = new PlotRoute(vertx, web, caches);
  }

  public void mount(Router router) {
    path(router, "/pages/field", this::field);
    path(router, "/pages/series", this::series);
    path(router, "/pages/stations", this::stations);
    path(router, "/plot.png", plot::handle);
    path(
        router,
        "/pages/cluster",
        (e, p) -> e.then(status.cluster(e.local()), json -> reply(e, json)));
    path(router, "/pages/holdings", this::holdings);
    file(router, "/pages/:file", rc -> files.serve(rc, "", rc.pathParam("file")));
    file(
        router,
        "/pages/:version/:file",
        rc -> files.serve(rc, rc.pathParam("version"), rc.pathParam("file")));
  }

  private static void file(Router router, String path, Handler<RoutingContext> serve) {
    router.route(path).method(HttpMethod.GET).method(HttpMethod.HEAD).handler(serve);
  }

  /** Browsers get the page at the root; what asks for any type of answer goes on. */
  public void root(RoutingContext rc) {
    String accepted = rc.request().getHeader("accept");
    if (accepted != null && accepted.toLowerCase(Locale.ROOT).contains("text/html")) {
      files.serveFirst(rc);
    } else {
      rc.next();
    }
  }

  private void path(Router router, String path, BiConsumer<Exchange, Params> action) {
    router
        .route(path)
        .method(HttpMethod.GET)
        .method(HttpMethod.HEAD)
        .handler(
            rc -> {
              var exchange = new Exchange(web.relaxed(), rc, PageRoutes::refusal);
              exchange.guarded(
                  () -> {
                    Params params = Params.parse(rc.request().query());
                    exchange.serve(
                        params.get("token"),
                        () -> {
                          // For the pages of this node only.
                          rc.response().headers().remove("access-control-allow-origin");
                          action.accept(exchange, params);
                        });
                  });
            });
  }

  private static Map.Entry<String, String> refusal(int status, Refusal refusal) {
    return Map.entry(JSON, new JsonObject().put("error", refusal.text()).encode());
  }

  private static void reply(Exchange exchange, JsonObject json) {
    var body = new ByteBuilder(4_096);
    body.append(json.encode());
    reply(exchange, body);
  }

  private static void reply(Exchange exchange, ByteBuilder body) {
    BodyEncoder packer = exchange.packer();
    exchange.stream(JSON, packer, BodySource.of(packer.last(body)));
  }

  /** The stations of a list; without a leader, those that this member knows. */
  static Future<List<Site>> sites(
      Exchange exchange, Scope scope, Future<StationCache.Known> known) {
    return known
        .map(StationCache.Known::sites)
        .recover(
            refused ->
                !Completeness.header(refused).isEmpty()
                    ? Future.failedFuture(refused)
                    : exchange
                        .node(scope)
                        .listStations(Selection.ALL)
                        .map(
                            all -> {
                              exchange.require(all.peers());
                              return all.items().stream().map(StationCache::site).toList();
                            }));
  }

  private void stations(Exchange exchange, Params params) {
    var search = new StationSearch(params);
    Scope scope = MesonetRoutes.scope(params);
    exchange.then(
        sites(
                exchange,
                scope,
                caches
                    .stations(exchange)
                    .known(exchange, scope, Selection.ALL, known -> !known.sites().isEmpty()))
            .compose(sites -> vertx.executeBlocking(() -> search.json(sites), false)),
        json -> reply(exchange, json));
  }

  private void holdings(Exchange exchange, Params params) {
    Scope scope = MesonetRoutes.scope(params);
    Future<StationCache.Known> known =
        caches.stations(exchange).known(exchange, scope, Selection.ALL, any -> true);
    // Without the station book, sites() falls back to a list that is complete or fails.
    Future<String> warning = known.map(all -> StationCache.warning(all.readable())).otherwise("");
    exchange.then(
        sites(exchange, scope, known),
        sites ->
            exchange.then(
                exchange.withMemory(
                    FIELD_BYTES * sites.size(), () -> status.holdings(exchange, sites, warning)),
                json -> reply(exchange, json)));
  }

  private void field(Exchange exchange, Params params) {
    Scope scope = MesonetRoutes.scope(params);
    // Without a time, the stations of all days decide which one is the latest.
    Selection selection =
        params.has("time")
            ? FieldRequest.parse(params, List.of(), exchange.nowMicros()).query().selection()
            : Selection.ALL;
    exchange.then(
        sites(
            exchange,
            scope,
            caches
                .stations(exchange)
                .known(exchange, scope, selection, known -> !known.sites().isEmpty())),
        sites -> exchange.then(told(sites), told -> field(exchange, params, sites, told)));
  }

  /** What fields tell of all stations, in short. */
  private synchronized Future<String> told(List<Site> sites) {
    if (toldOf != sites) {
      toldOf = sites;
      told = vertx.executeBlocking(() -> TextHash.of(Field.told(sites)), false);
    }
    return told;
  }

  private void field(Exchange exchange, Params params, List<Site> sites, String told) {
    FieldRequest request = FieldRequest.parse(params, sites, exchange.nowMicros());
    Scope scope = MesonetRoutes.scope(params);
    exchange.unlessUnchanged(
        request.range(),
        scope,
        List.of(request, told),
        () ->
            exchange.stream(
                JSON,
                PreparedReads.prepare(exchange.node(scope), List.of(request.query()), false),
                request + " " + told,
                (reads, packer) ->
                    new BufferedBody(
                        exchange.memory(),
                        whole ->
                            exchange.withMemory(
                                FIELD_BYTES * sites.size(),
                                () -> field(reads.get(0), request, sites, whole, packer)))));
  }

  private Future<Buffer> field(
      PreparedRead read,
      FieldRequest request,
      List<Site> sites,
      BufferedBody whole,
      BodyEncoder packer) {
    var field = new Field(request);
    return whole
        .read(read, field::begin, batch -> field.rows(batch.rows()))
        .compose(
            answer ->
                vertx.executeBlocking(
                    () -> packer.last(field.json(sites, ResponseMetadata.members(answer))), false));
  }

  private void series(Exchange exchange, Params params) {
    SeriesRequest request = SeriesRequest.parse(params, exchange.nowMicros(), Set.of());
    Scope scope = MesonetRoutes.scope(params);
    exchange.unlessUnchanged(
        request.range(),
        scope,
        List.of(request),
        () ->
            exchange.stream(
                JSON,
                SeriesRows.prepare(exchange, request, scope),
                request.toString(),
                (reads, packer) -> {
                  RowMemory.Share own = exchange.memory();
                  return new BufferedBody(
                      own,
                      whole ->
                          SeriesRows.read(reads, request, whole, own)
                              .compose(
                                  rows ->
                                      vertx.executeBlocking(() -> packer.last(json(rows)), false)));
                }));
  }

  private static ByteBuilder json(SeriesRows rows) {
    var out = new ByteBuilder(64 * 1024);
    out.append('{');
    rows.table().append(out);
    out.append(",\"corrections\":");
    rows.corrections().append(out);
    ResponseMetadata.members(rows.answer())
        .forEach((name, json) -> out.append(",\"" + name + "\":" + json));
    out.append("}\n");
    return out;
  }
}
