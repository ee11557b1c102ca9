package org.mesohub.http;

import static org.mesohub.http.HttpInterface.getOrHead;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.edr.EdrRoutes;
import org.mesohub.http.erddap.ErddapRoutes;
import org.mesohub.http.events.EventRoutes;
import org.mesohub.http.mesonet.MesonetRoutes;
import org.mesohub.http.metadata.MetadataCaches;
import org.mesohub.http.metadata.VersionedMemo;
import org.mesohub.http.overview.OverviewRoutes;
import org.mesohub.http.pages.PageRoutes;
import org.mesohub.http.pages.PlotRoute;
import org.mesohub.http.pages.StaticAssets;
import org.mesohub.http.statistics.CheckRoutes;
import org.mesohub.http.statistics.ReportRoutes;
import org.mesohub.http.statistics.StatisticsRoutes;
import org.mesohub.http.statistics.WorkbookRoute;
import org.mesohub.support.net.WebAddress;

/** Builds the router of a node: the data interfaces, their index, health and metrics. */
public final class HttpRoutes {
  /** Every interface that reads data, in the order of the index. */
  static final List<HttpInterface<?>> INTERFACES =
      List.of(
          PageRoutes.INTERFACE,
          ErddapRoutes.INTERFACE,
          MesonetRoutes.INTERFACE,
          EdrRoutes.INTERFACE,
          StatisticsRoutes.INTERFACE,
          ReportRoutes.INTERFACE,
          WorkbookRoute.INTERFACE,
          CheckRoutes.INTERFACE,
          OverviewRoutes.INTERFACE,
          PlotRoute.INTERFACE,
          EventRoutes.INTERFACE);

  private static final String TEXT = "text/plain; charset=utf-8";
  private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";

  private static final Pattern NETWORK_LABEL = Pattern.compile("[{,]network=\"(.*?)\"[,}]");

  private static final String ABOUT =
      """
      This is a Mesohub node: a distributed store for surface weather observations.

      On this port:
        gRPC   mesohub.v1.ObservationService       the typed interface
               grpcComm.CommunicationService       the 2018 contract
               grpc.health.v1.Health, grpc.reflection.v1 and v1alpha
        HTTP   %s
               /observations    POST or PUT a file to store it
               /write?db=...    InfluxDB's line protocol; also /api/v2/write
               /openapi.json    the OpenAPI description
               /mesohub.v1.ObservationService/Days   and other calls, POSTed as JSON or gRPC-Web
               /health/live     200 unless the node has stopped for good
               /health/ready    200 when the node can serve reads and writes, else 503 with the reason
               /metrics         counters for Prometheus, unless metrics.enabled is false

      See the README and docs/ of the Mesohub distribution.
      """
          .formatted(
              INTERFACES.stream()
                  .map(HttpInterface::help)
                  .collect(Collectors.joining("\n" + " ".repeat(9))));

  private final Vertx vertx;
  private final Readiness readiness;
  private final @Nullable PrometheusMeterRegistry registry;
  private final VersionedMemo<String> scraped = VersionedMemo.unthrottled();
  private final long createdNanos = System.nanoTime();

  private HttpRoutes(Vertx vertx, Readiness readiness, @Nullable PrometheusMeterRegistry registry) {
    this.vertx = vertx;
    this.readiness = readiness;
    this.registry = registry;
  }

  /**
   * Returns a router for all paths. An unknown path gets 404 with a JSON body.
   *
   * @param registry null when metrics are not to be served
   * @param web null when no data are to be served
   */
  public static Router router(
      Vertx vertx,
      Readiness readiness,
      @Nullable PrometheusMeterRegistry registry,
      @Nullable Web web) {
    return router(
        vertx, readiness, registry, web, web == null ? null : new MetadataCaches(vertx, web));
  }

  /**
   * @param caches null if {@code web} is
   */
  static Router router(
      Vertx vertx,
      Readiness readiness,
      @Nullable PrometheusMeterRegistry registry,
      @Nullable Web web,
      @Nullable MetadataCaches caches) {
    var routes = new HttpRoutes(vertx, readiness, registry);
    Router router = Router.router(vertx);
    router.route().handler(HttpRoutes::escape);
    if (registry != null) {
      router.route().handler(rc -> time(registry, rc));
    }
    if (web != null && caches != null) {
      // Not a route for OPTIONS alone: that would turn every 404 into 405.
      router.route().handler(HttpRoutes::screen);
      INTERFACES.forEach(one -> one.mount(vertx, router, web, caches));
      var assets = new StaticAssets(vertx, web);
      for (String path :
          List.of("/:file", "/:version/:file", "/:folder/:file", "/:version/:folder/:file")) {
        getOrHead(router, "/pages" + path).handler(assets::file);
      }
      for (String path : List.of("/help", "/help/:page", "/help/:section/:page")) {
        getOrHead(router, path).handler(assets::help);
      }
      getOrHead(router, "/").handler(assets::index);
      getOrHead(router, "/metrics").handler(rc -> routes.admitScrape(web, rc));
      String description = OpenApi.text();
      getOrHead(router, "/openapi.json").handler(rc -> describe(web, rc, description));
    }
    getOrHead(router, "/").handler(HttpRoutes::about);
    getOrHead(router, "/health/live").handler(routes::live);
    getOrHead(router, "/health/ready").handler(routes::ready);
    getOrHead(router, "/metrics").handler(rc -> routes.metrics(rc, network -> true));
    router.errorHandler(404, HttpRoutes::notFound);
    router.errorHandler(405, rc -> error(rc, 405, "this path supports only GET"));
    router.errorHandler(500, rc -> error(rc, 500, "internal error; the node's log has the cause"));
    return router;
  }

  private static void notFound(RoutingContext rc) {
    if (!RowsHint.applies(rc.request())) {
      error(rc, 404, "no such path; GET / lists the available paths");
      return;
    }
    int status = RowsHint.status(rc.request());
    if (status == 405) {
      rc.response().putHeader("allow", "POST, PUT");
    }
    error(rc, status, RowsHint.text(rc.request()));
  }

  private void live(RoutingContext rc) {
    String fatal = readiness.fatal();
    var body = new JsonObject().put("live", fatal == null);
    json(rc, fatal == null ? 200 : 503, fatal == null ? body : body.put("reason", fatal));
  }

  /** Gives all routes the same URL whether or not its client has escaped the letters of it. */
  private static void escape(RoutingContext rc) {
    String query = rc.request().query();
    String target = rc.request().path() + (query == null ? "" : "?" + query);
    String escaped = WebAddress.escapeBytes(target);
    if (escaped.equals(target)) {
      rc.next();
    } else {
      rc.reroute(escaped);
    }
  }

  /** Counts and times a request by interface and status. */
  private static void time(MeterRegistry registry, RoutingContext rc) {
    long begunNanos = System.nanoTime();
    String path = String.valueOf(rc.request().path());
    String tag =
        INTERFACES.stream()
            .filter(one -> one.covers(path))
            .findFirst()
            .map(HttpInterface::metricTag)
            .orElse("other");
    // Not the response's end handler, which the port uses to detect idle connections.
    rc.addBodyEndHandler(ended ->
        Timer.builder("mesohub.http.requests")
            .tags("interface", tag, "status", Integer.toString(rc.response().getStatusCode()))
            .register(registry)
            .record(System.nanoTime() - begunNanos, TimeUnit.NANOSECONDS));
    rc.next();
  }

  /** Answers CORS preflight requests and rejects malformed paths. */
  private static void screen(RoutingContext rc) {
    if (HttpMethod.OPTIONS.equals(rc.request().method())) {
      rc.response()
          .setStatusCode(204)
          .putHeader("access-control-allow-origin", "*")
          .putHeader("access-control-allow-methods", "GET, HEAD")
          .putHeader(
              "access-control-allow-headers",
              "authorization, if-none-match, if-match, if-range, range")
          .putHeader("access-control-max-age", "86400")
          .end();
    } else if (hasValidPath(rc)) {
      rc.next();
    } else {
      rc.response().setStatusCode(400);
      Responses.end(
          rc.request(), "the path is malformed: after a % two hexadecimal digits are expected\n");
    }
  }

  private static boolean hasValidPath(RoutingContext rc) {
    try {
      return !rc.normalizedPath().isEmpty();
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private static void describe(Web web, RoutingContext rc, String description) {
    rc.response().putHeader("access-control-allow-origin", "*");
    String prefix = PublicUrl.prefix(rc.request());
    JsonArray servers = JsonArray.of(JsonObject.of("url", prefix));
    String text =
        prefix.isEmpty()
            ? description
            : new JsonObject(description).put("servers", servers).encode();
    Exchange.sendAsset(web, rc, "application/json; charset=utf-8", Buffer.buffer(text));
  }

  private static void about(RoutingContext rc) {
    rc.response().putHeader("content-type", TEXT);
    Responses.end(rc.request(), ABOUT);
  }

  private void ready(RoutingContext rc) {
    readiness
        .check()
        .onSuccess(result -> {
          var body = new JsonObject().put("ready", result.ready());
          if (!result.ready()) {
            body.put("reason", result.reason());
          }
          List<String> problems = readiness.problems.get();
          if (!problems.isEmpty()) {
            // This route is public: omit the addresses and causes after the colon.
            body.put("problems", problems.stream().map(line -> line.split(":", 2)[0]).toList());
          }
          json(rc, result.ready() ? 200 : 503, body);
        });
  }

  private void admitScrape(Web web, RoutingContext rc) {
    Predicate<String> readable;
    try {
      readable = web.access().scrape(Credentials.token(rc.request().getHeader("authorization")));
    } catch (ApiException e) {
      Exchange.sendRefusal(web, rc, e);
      return;
    }
    metrics(rc, readable);
  }

  /** Scrapes on a worker, at most once a second however many clients there are. */
  private void metrics(RoutingContext rc, Predicate<String> readable) {
    PrometheusMeterRegistry meters = registry;
    if (meters == null) {
      error(rc, 404, "metrics are disabled; set metrics.enabled to true and restart the node");
      return;
    }
    scraped
        .get(
            (System.nanoTime() - createdNanos) / 1_000_000_000,
            () -> vertx.executeBlocking(() -> meters.scrape(), false))
        .onSuccess(text -> {
          rc.response().putHeader("content-type", PROMETHEUS);
          Responses.end(rc.request(), readableSeries(text, readable));
        })
        .onFailure(rc::fail);
  }

  /** A scrape without the series whose label {@code network} names one that is not readable. */
  private static String readableSeries(String scrape, Predicate<String> readable) {
    return scrape
        .lines()
        .filter(line -> {
          Matcher label = NETWORK_LABEL.matcher(line);
          return !label.find() || readable.test(label.group(1));
        })
        .collect(Collectors.joining("\n", "", "\n"));
  }

  private static void error(RoutingContext rc, int code, String message) {
    json(rc, code, new JsonObject().put("error", message).put("path", rc.request().path()));
  }

  private static void json(RoutingContext rc, int code, JsonObject body) {
    rc.response()
        .setStatusCode(code)
        .putHeader("content-type", "application/json")
        .putHeader("cache-control", "no-store");
    Responses.end(rc.request(), body.toBuffer());
  }
}
