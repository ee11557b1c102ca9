package org.mesohub.http;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.mesohub.Internal;
import org.mesohub.http.body.ErrorFormat;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.OptionSyntax;
import org.mesohub.http.metadata.MetadataCaches;

/**
 * The descriptor of one HTTP interface. Routing, proxying to the leader, metrics and the index at
 * {@code GET /} derive from the descriptors in {@code HttpRoutes.INTERFACES}.
 *
 * @param metricTag the label {@code interface} of its requests
 * @param help its line in the index
 * @param factory called once per router
 * @param endpoints in the order in which they are matched
 * @param <R> the object whose methods handle the endpoints
 */
@Internal
public record HttpInterface<R>(
    String metricTag,
    String help,
    OptionSyntax syntax,
    ErrorFormat errors,
    Audience audience,
    Factory<R> factory,
    List<Endpoint<R>> endpoints) {

  private static final Duration PAGES_STALENESS_MAX = Duration.ofSeconds(10);

  public enum Audience {
    /** Clients of any origin; reads are linearizable. */
    CLIENTS,
    /** This node's own pages: no cross-origin access, and reads may be stale by seconds. */
    PAGES
  }

  public interface Factory<R> {
    R create(Vertx vertx, Web web, MetadataCaches caches);
  }

  /**
   * @param path a Vert.x path pattern
   */
  public record Endpoint<R>(String path, Kind kind, BiConsumer<R, Exchange> handler) {
    public enum Kind {
      /** GET and HEAD of data, which followers proxy to the leader. */
      DATA,
      /** GET and HEAD of the state of the node that receives the request. */
      NODE,
      /** POST of a body that the receiving node converts, without reading or changing data. */
      CONVERSION,
      /** Any method, without authentication: the handler can only refuse. Proxied like data. */
      UNKNOWN
    }

    public static <R> Endpoint<R> get(String path, BiConsumer<R, Exchange> handler) {
      return new Endpoint<>(path, Kind.DATA, handler);
    }

    /** Whether a request path starts with the pattern's literal prefix. */
    boolean covers(String requested) {
      int literal = path.endsWith("*") ? path.length() - 1 : path.indexOf(':');
      return requested.regionMatches(0, path, 0, literal < 0 ? path.length() : literal);
    }
  }

  boolean covers(String path) {
    return endpoints.stream().anyMatch(endpoint -> endpoint.covers(path));
  }

  boolean needsLeader(String path) {
    return endpoints.stream()
        .filter(one -> one.kind == Endpoint.Kind.DATA || one.kind == Endpoint.Kind.UNKNOWN)
        .anyMatch(one -> one.covers(path));
  }

  void mount(Vertx vertx, Router router, Web web, MetadataCaches caches) {
    R routes = factory.create(vertx, web, caches);
    for (Endpoint<R> endpoint : endpoints) {
      Consumer<Exchange> handler = exchange -> endpoint.handler.accept(routes, exchange);
      if (endpoint.kind == Endpoint.Kind.UNKNOWN) {
        router
            .route(endpoint.path)
            .handler(rc -> handler.accept(new Exchange(web, rc, syntax, errors)));
      } else if (endpoint.kind == Endpoint.Kind.CONVERSION) {
        router.post(endpoint.path).handler(rc -> admit(web, rc, handler));
      } else {
        getOrHead(router, endpoint.path).handler(rc -> admit(web, rc, handler));
      }
    }
  }

  static Route getOrHead(Router router, String path) {
    return router.route(path).method(HttpMethod.GET).method(HttpMethod.HEAD);
  }

  private void admit(Web web, RoutingContext rc, Consumer<Exchange> handler) {
    var exchange = new Exchange(web, rc, syntax, errors);
    boolean pages = audience == Audience.PAGES;
    exchange.admit(
        pages ? PAGES_STALENESS_MAX : Duration.ZERO,
        () -> {
          if (pages) {
            rc.response().headers().remove("access-control-allow-origin");
          }
          handler.accept(exchange);
        });
  }
}
