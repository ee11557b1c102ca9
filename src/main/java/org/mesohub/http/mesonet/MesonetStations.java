package org.mesohub.http.mesonet;

import io.vertx.core.Future;
import java.util.List;
import org.mesohub.api.routing.Scope;
import org.mesohub.http.Web;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.metadata.LegacyStations;
import org.mesohub.http.metadata.StationCache;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.mesonet.MesonetRequest;
import org.mesohub.observation.Horizon;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

/**
 * Provides the station list that a request for observations selects from. A station that it lacked
 * would be missing from the response unnoticed.
 */
record MesonetStations(Web web, StationCache cache, Exchange exchange, MesonetRequest request) {
  /**
   * @param version changes with the list, but not with the stations of peers of the 2018 contract,
   *     since a federated response has no ETag
   */
  record Sites(String version, List<Site> all) {}

  Future<Sites> sites() {
    return listed(exchange.scope())
        .compose(known ->
            request.isAnyAge() ? cache.plausible(exchange, known) : Future.succeededFuture(known))
        .compose(known -> {
          requireReadable(known, request);
          String version = known.name().text();
          return LegacyStations.mayExist(web, exchange)
              ? observed(known.sites()).map(merged -> new Sites(version, merged))
              : Future.succeededFuture(new Sites(version, known.sites()));
        });
  }

  /**
   * Stations that only lost chunks know would be left out unnoticed, unless the request names its
   * stations and all are known.
   */
  static void requireReadable(StationCache.Known known, MesonetRequest request) {
    if (!known.readable().gaps().isEmpty() && !request.filter().namesOnlyKnown(known.sites())) {
      known.readable().requireComplete(request.range());
    }
  }

  private Future<StationCache.Known> listed(Scope scope) {
    // The cached local list may lag behind puts, which shows only for stations that are named.
    Future<?> refreshed =
        request.filter().namesStations()
            ? Future.succeededFuture()
            : cache.confirmed(exchange, Scope.LOCAL, Selection.ALL);
    return refreshed
        .compose(ready ->
            cache.known(
                exchange,
                scope,
                request.listing(),
                known -> request.isCoveredBy(known.sites()),
                request::needed))
        .compose(known ->
            request.resolvesIn(known.sites())
                ? Future.succeededFuture(known)
                : cache.confirmed(exchange, scope, Selection.ALL, request::needed));
  }

  private Future<List<Site>> observed(List<Site> listed) {
    Query all = Query.of(request.discovery());
    Query query =
        request.isAnyAge() ? all.within(Horizon.limit(TimeRange.ALL, exchange.nowMicros())) : all;
    return LegacyStations.mergedWith(listed, exchange, query, request.isAnyAge());
  }
}
