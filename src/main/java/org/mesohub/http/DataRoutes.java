package org.mesohub.http;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.erddap.ErddapRoutes;
import org.mesohub.http.events.EventRoutes;
import org.mesohub.http.mesonet.MesonetRoutes;
import org.mesohub.http.metadata.MetadataCaches;
import org.mesohub.http.pages.PageRoutes;
import org.mesohub.http.statistics.StatisticsRoutes;

/** Mounts the read-only data routes, which scripts and pages of any origin may use. */
final class DataRoutes {
  private static final String DESCRIPTION = description();

  /** Where the paths begin that need what is up to date. */
  private static final List<String> PATHS =
      List.of(
          "/erddap/",
          "/v2/",
          "/events",
          "/stats",
          "/plot.png",
          "/pages/field",
          "/pages/series",
          "/pages/stations",
          "/pages/holdings");

  private DataRoutes() {}

  private static String description() {
    try (InputStream in = DataRoutes.class.getResourceAsStream("openapi.json")) {
      if (in == null) {
        throw new IllegalStateException("openapi.json is not on the class path; rebuild the jar");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static PageRoutes mount(Vertx vertx, Router router, Web web) {
    // Not by a route for OPTIONS alone: every unknown path would be a known one of another method.
    router
        .route()
        .handler(
            rc -> {
              if (HttpMethod.OPTIONS.equals(rc.request().method())) {
                allow(rc.response());
              } else if (!isPath(rc)) {
                rc.response().setStatusCode(400);
                Responses.end(
                    rc.request(),
                    "the path is malformed: after a % two hexadecimal digits are expected\n");
              } else {
                rc.next();
              }
            });
    var caches = new MetadataCaches(vertx, web);
    new MesonetRoutes(web, caches).mount(router);

    new ErddapRoutes(web, caches).mount(router);
    new StatisticsRoutes(web).mount(router);
    new EventRoutes(web, caches).mount(router);
    HttpRoutes.getOrHead(router, "/openapi.json").handler(rc -> description(web, rc));
    var pages = new PageRoutes(vertx, web, caches);
    pages.mount(router);
    return pages;
  }

  private static boolean isPath(RoutingContext rc) {
    try {
      return !rc.normalizedPath().isEmpty();
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** Whether a request is for data, which are read where they are up to date. */
  static boolean isData(String path) {
    return PATHS.stream().anyMatch(path::startsWith);
  }

  private static void description(Web web, RoutingContext rc) {
    rc.response().putHeader("access-control-allow-origin", "*");
    String prefix = PublicUrl.prefix(rc.request());
    String description =
        prefix.isEmpty()
            ? DESCRIPTION
            : new JsonObject(DESCRIPTION)
                .put("servers", JsonArray.of(JsonObject.of("url", prefix)))
                .encode();
    new Exchange(web, rc).reply("application/json; charset=utf-8", description);
  }

  /** What a browser asks before it lets a page of elsewhere read with a token. */
  private static void allow(io.vertx.core.http.HttpServerResponse response) {
    response
        .setStatusCode(204)
        .putHeader("access-control-allow-origin", "*")
        .putHeader("access-control-allow-methods", HttpMethod.GET + ", " + HttpMethod.HEAD)
        .putHeader(
            "access-control-allow-headers",
            "authorization, if-none-match, if-match, if-range, range")
        .putHeader("access-control-max-age", "86400")
        .end();
  }
}
