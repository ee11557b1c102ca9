package org.mesohub.http;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.metadata.MetadataCaches;

/**
 * The node's HTTP router for health, metrics and data. It opens no port: the gRPC server mounts it,
 * so that firewalls, load balancers and probes need to know only one. Thread-safe as a handler.
 */
public final class HttpVerticle extends VerticleBase implements Handler<HttpServerRequest> {
  private final Readiness readiness;
  private final @Nullable PrometheusMeterRegistry registry;
  private final @Nullable Web web;
  private volatile @Nullable MetadataCaches caches;
  private volatile @Nullable Router router;

  /**
   * @param registry null when metrics are not to be served
   * @param web null when no data are to be served
   */
  public HttpVerticle(
      Readiness readiness, @Nullable PrometheusMeterRegistry registry, @Nullable Web web) {
    this.readiness = readiness;
    this.registry = registry;
    this.web = web;
  }

  @Override
  public Future<?> start() {
    caches = web == null ? null : new MetadataCaches(vertx, web);
    router = HttpRoutes.router(vertx, readiness, registry, web, caches);
    return Future.succeededFuture();
  }

  /** A second router, which shares the metadata caches and counts no requests. After deployment. */
  public Handler<HttpServerRequest> unmetered(Web other) {
    return HttpRoutes.router(vertx, readiness, null, other, caches);
  }

  @Override
  public Future<?> stop() {
    readiness.stopping();
    router = null;
    return Future.succeededFuture();
  }

  /** Whether a request reads data, and so must be proxied to the leader by a follower. */
  public static boolean isData(HttpServerRequest request) {
    String path = request.path();
    return path != null && HttpRoutes.INTERFACES.stream().anyMatch(one -> one.needsLeader(path));
  }

  /** Serves a request; 503 while the verticle is not deployed. */
  @Override
  public void handle(HttpServerRequest request) {
    Router current = router;
    if (current == null) {
      request.response().setStatusCode(503).end();
    } else {
      current.handle(request);
    }
  }
}
