package org.mesohub.http.metadata;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import org.mesohub.access.NetworkView;
import org.mesohub.api.Caller;
import org.mesohub.api.NodeApi;
import org.mesohub.http.Web;
import org.mesohub.http.body.Exchange;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.Selection;

/**
 * Station and column caches for each {@link NetworkView}. Each reads through a node that is limited
 * to it, so it cannot hold what its callers may not see. Thread-safe.
 */
public final class MetadataCaches {
  private static final int VIEWS_MAX = 32;
  private static final Duration IDLE_MAX = Duration.ofMinutes(30);

  private record Caches(StationCache stations, ColumnCache columns) {}

  private final Vertx vertx;
  private final Web web;
  private final Caches unlimited;
  private final Cache<NetworkView, Caches> limited =
      Caffeine.newBuilder()
          .maximumSize(VIEWS_MAX)
          .expireAfterAccess(IDLE_MAX)
          .executor(Runnable::run)
          .build();

  public MetadataCaches(Vertx vertx, Web web) {
    this.vertx = vertx;
    this.web = web;
    this.unlimited = create(NetworkView.ALL);
  }

  /**
   * The current list of all stations in scope. Fails if a peer or a lost chunk leaves a gap in it.
   */
  public Future<StationCache.Known> completeStations(Exchange exchange) {
    return stations(exchange)
        .confirmed(exchange, exchange.scope(), Selection.ALL)
        .map(
            known -> {
              known.readable().requireComplete(TimeRange.ALL);
              return known;
            });
  }

  /** Its lists are checked for failed peers; the user must check them for lost chunks. */
  public StationCache stations(Exchange exchange) {
    return of(exchange.view()).stations;
  }

  public ColumnCache columns(Exchange exchange) {
    return of(exchange.view()).columns;
  }

  private Caches of(NetworkView view) {
    return view.scope().isAll() ? unlimited : limited.get(view, this::create);
  }

  private Caches create(NetworkView view) {
    NodeApi node = web.node().calledBy(Caller.ANYBODY.within(view.scope()));
    return new Caches(new StationCache(vertx, node, web.alone()), new ColumnCache(node));
  }
}
