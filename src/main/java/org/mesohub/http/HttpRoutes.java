package org.mesohub.http;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.http.body.HttpMetrics;
import org.mesohub.http.metadata.VersionedMemo;
import org.mesohub.http.pages.PageRoutes;

/** The paths that the node serves by plain HTTP. */
public final class HttpRoutes {
  private static final String TEXT = "text/plain; charset=utf-8";
  private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";

  private static final String ABOUT =
      """
      This is a Mesohub node: a distributed store for surface weather observations.

      On this port:
        gRPC   mesohub.v1.ObservationService       the typed interface
               grpcComm.CommunicationService       the 2018 contract
               grpc.health.v1.Health, grpc.reflection.v1 and v1alpha
        HTTP   /                a map of the stations and the state of the cluster, in a browser
               /erddap/info/index.csv and /erddap/tabledap/observations.csv?...   ERDDAP tables
               /events?...     new observations as they arrive, as server-sent events
               /observations   POST or PUT a file to store it
               /openapi.json   the OpenAPI description
               /mesohub.v1.ObservationService/Days   and other calls, POSTed as JSON or gRPC-Web
               /v2/stations/... the Mesonet API of MesoWest and Synoptic Data
               /health/live     200 while the process runs
               /health/ready    200 when the node can serve reads and writes, else 503 with the reason
               /metrics         counters for Prometheus, unless metrics.enabled is false

      See the README and docs/ of the Mesohub distribution.
      """;

  private final Vertx vertx;
  private final Readiness readiness;
  private final @Nullable PrometheusMeterRegistry registry;
  private final VersionedMemo<String> scraped = VersionedMemo.unthrottled();
  private final long madeNanos = System.nanoTime();

  private HttpRoutes(Vertx vertx, Readiness readiness, @Nullable PrometheusMeterRegistry registry) {
    this.vertx = vertx;
    this.readiness = readiness;
    this.registry = registry;
  }

  /**
   * A router with all paths; what it does not know is 404 with a JSON body.
   *
   * @param registry null when metrics are not to be served
   * @param web null when no data are to be served
   */
  public static Router router(
      Vertx vertx,
      Readiness readiness,
      @Nullable PrometheusMeterRegistry registry,
      @Nullable Web web) {
    var routes = new HttpRoutes(vertx, readiness, registry);
    Router router = Router.router(vertx);
    if (registry != null) {
      router.route().handler(new HttpMetrics(registry));
    }
    PageRoutes pages = web == null ? null : DataRoutes.mount(vertx, router, web);
    if (pages != null) {
      getOrHead(router, "/").handler(pages::root);
    }
    getOrHead(router, "/").handler(HttpRoutes::about);
    getOrHead(router, "/health/live")
        .handler(rc -> json(rc, 200, new JsonObject().put("live", true)));
    getOrHead(router, "/health/ready").handler(routes::ready);
    getOrHead(router, "/metrics").handler(routes::metrics);
    router.errorHandler(404, rc -> error(rc, 404, "no such path; GET / lists the available paths"));
    router.errorHandler(405, rc -> error(rc, 405, "this path supports only GET"));
    router.errorHandler(500, rc -> error(rc, 500, "internal error; the node's log has the cause"));
    return router;
  }

  @Internal
  public static Route getOrHead(Router router, String path) {
    return router.route(path).method(HttpMethod.GET).method(HttpMethod.HEAD);
  }

  private static void about(RoutingContext rc) {
    rc.response().putHeader("content-type", TEXT);
    Responses.end(rc.request(), ABOUT);
  }

  private void ready(RoutingContext rc) {
    readiness
        .check()
        .onSuccess(
            answer -> {
              var body = new JsonObject().put("ready", answer.ready());
              if (!answer.ready()) {
                body.put("reason", answer.reason());
              }
              json(rc, answer.ready() ? 200 : 503, body);
            });
  }

  /** Scraping formats every counter: work for a worker, once a second for all who ask. */
  private void metrics(RoutingContext rc) {
    PrometheusMeterRegistry served = registry;
    if (served == null) {
      error(rc, 404, "metrics are disabled; set metrics.enabled to true and restart the node");
      return;
    }
    scraped
        .get(
            (System.nanoTime() - madeNanos) / 1_000_000_000,
            () -> vertx.executeBlocking(() -> served.scrape(), false))
        .onSuccess(
            text -> {
              rc.response().putHeader("content-type", PROMETHEUS);
              Responses.end(rc.request(), text);
            })
        .onFailure(rc::fail);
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
