package org.mesohub.http.metadata;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.mesohub.access.NetworkView;
import org.mesohub.api.Caller;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.heap.HeapPlan;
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
          .softValues() // the heap plan counts the stations of one view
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

  /**
   * Uses the cache of all stations or, if they do not fit the heap, one of the networks that a
   * request names, so that one network's size does not stop requests for another.
   */
  public <T> Future<T> stations(
      Exchange exchange, Selection named, Function<StationCache, Future<T>> use) {
    return use.apply(stations(exchange))
        .recover(
            failure -> {
              boolean tooMany =
                  HeapPlan.STATIONS.isExceededIn(String.valueOf(failure.getMessage()));
              if (!tooMany || (named.networks().isEmpty() && named.stations().isEmpty())) {
                return Future.failedFuture(failure);
              }
              NetworkView view = exchange.view();
              return networks(exchange, exchange.local().canonical(named))
                  .compose(
                      networks ->
                          networks.isEmpty()
                              ? Future.failedFuture(failure)
                              : use.apply(
                                  of(new NetworkView(
                                          new NetworkScope(networks, view.scope().publicOnly()),
                                          view.restricted()))
                                      .stations));
            });
  }

  /**
   * The visible networks of a selection; none if only the full list could resolve one of its names.
   */
  private static Future<Set<String>> networks(Exchange exchange, Selection named) {
    return exchange
        .node(exchange.scope())
        .listStations(
            new Selection(TimeRange.ALL, named.stations(), named.networks(), null, List.of()))
        .map(
            listed -> {
              exchange.require(listed.peers());
              var networks = new TreeSet<String>();
              var ids = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
              for (StationInfo one : listed.items()) {
                networks.add(one.key().network());
                if (!named.stations().isEmpty()) {
                  ids.add(one.key().station());
                  ids.addAll(one.history().formerIds());
                }
              }
              return networks.containsAll(named.networks())
                      && named.stations().stream().allMatch(one -> ids.contains(one.station()))
                  ? networks
                  : Set.of();
            });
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
