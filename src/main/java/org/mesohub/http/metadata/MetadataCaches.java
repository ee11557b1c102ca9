package org.mesohub.http.metadata;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.mesohub.api.Caller;
import org.mesohub.api.FederationApi;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.access.NetworkView;
import org.mesohub.http.Completeness;
import org.mesohub.http.Web;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.wire.erddap.Dataset;
import org.mesohub.http.wire.erddap.Places;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Noticed;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.Selection;

/**
 * Station and column caches for each {@link NetworkView}. Each reads through a context that is
 * limited to it, so it cannot hold what its callers may not see. Thread-safe.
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
   * The current list of all stations in scope, for a catalogue. Fails if a lost chunk leaves a gap
   * in it.
   */
  public Future<StationCache.Known> completeStations(Exchange exchange) {
    exchange.asCatalogue();
    return stations(exchange)
        .confirmed(exchange, exchange.scope(), Selection.ALL)
        .map(known -> {
          known.readable().requireComplete(TimeRange.ALL);
          return known;
        });
  }

  /** The datasets of a list and those remembered of the clusters that it lacks, with warnings. */
  public List<Dataset> datasets(Exchange exchange, StationCache.Known known) {
    FederationApi federation = web.federation();
    return federation == null || exchange.missing().isEmpty()
        ? known.datasets()
        : UnavailableDatasets.mark(known.datasets(), exchange, federation);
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
    return orSmaller(
        exchange,
        use,
        () -> {
          Selection meant = exchange.local().canonical(named);
          return networks(exchange, meant, found -> found.containsAll(meant.networks()));
        });
  }

  /**
   * As {@link #stations(Exchange, Selection, Function)}, for a request that ignores letter case.
   *
   * @param named must have every spelling of its station ids
   */
  public <T> Future<T> stationsInAnyCase(
      Exchange exchange, Supplier<Selection> named, Function<StationCache, Future<T>> use) {
    return orSmaller(
        exchange, use, () -> networksInAnyCase(exchange, exchange.local().canonical(named.get())));
  }

  /** The recorded positions of this cluster's stations; at least of those that a request names. */
  public Future<Places> places(Exchange exchange, Selection named) {
    return stations(exchange)
        .places()
        .recover(failure ->
            isTooLong(failure)
                ? exchange
                    .local()
                    .ownStations(keys(named, named.networks()))
                    .compose(list -> exchange.onWorker(() -> StationCache.places(list)))
                : Future.failedFuture(failure));
  }

  private <T> Future<T> orSmaller(
      Exchange exchange,
      Function<StationCache, Future<T>> use,
      Supplier<Future<Set<String>>> networks) {
    return use.apply(stations(exchange))
        .recover(failure -> {
          if (!isTooLong(failure)) {
            return Future.failedFuture(failure);
          }
          return networks
              .get()
              .compose(some ->
                  some.isEmpty()
                      ? Future.failedFuture(failure)
                      : use.apply(within(exchange.view(), some)));
        });
  }

  private static boolean isTooLong(Throwable failure) {
    return Noticed.has(failure, ReadCode.LIST_TOO_LARGE)
        || Completeness.failures(failure).stream().anyMatch(PeerOutcome::lacksMemory);
  }

  private StationCache within(NetworkView view, Set<String> networks) {
    return of(NetworkView.of(view.scope().within(networks), web.federation())).stations;
  }

  private static Selection keys(Selection named, Set<String> networks) {
    return new Selection(TimeRange.ALL, named.stations(), networks, null, List.of());
  }

  /** Adds the spellings that have rows; a listing finds the records of the others by itself. */
  private static Future<Set<String>> networksInAnyCase(Exchange exchange, Selection named) {
    if (named.networks().isEmpty()) {
      return networks(exchange, named, any -> true);
    }
    if (named.networks().stream().allMatch(name -> name.matches("[0-9]+"))) {
      return networks(exchange, named, found -> found.containsAll(named.networks()));
    }
    Set<String> wanted = ignoringCase(named.networks());
    return exchange
        .context()
        .countDays(TimeRange.ALL)
        .compose(days -> {
          var spellings = new TreeSet<>(named.networks());
          days.stream()
              .flatMap(day -> day.getValue().networks().stream())
              .filter(wanted::contains)
              .forEach(spellings::add);
          return exchange.local().networksListedAs(wanted).map(spellings::addAll).map(spellings);
        })
        .compose(all ->
            networks(exchange, keys(named, all), found -> ignoringCase(found).containsAll(wanted)));
  }

  private static Set<String> ignoringCase(Set<String> names) {
    var all = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    all.addAll(names);
    return all;
  }

  /**
   * The visible networks of a selection; none if only the full list could resolve one of its names.
   *
   * @param isResolved whether the networks that were found include all named ones
   */
  private static Future<Set<String>> networks(
      Exchange exchange, Selection named, Predicate<Set<String>> isResolved) {
    if (named.networks().isEmpty() && named.stations().isEmpty()) {
      return Future.succeededFuture(Set.of());
    }
    return exchange
        .context()
        .stations(keys(named, named.networks()))
        .map(listed -> {
          var networks = new TreeSet<String>();
          var ids = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
          for (StationInfo one : listed) {
            networks.add(one.key().network());
            if (!named.stations().isEmpty()) {
              one.keys().map(StationKey::station).forEach(ids::add);
            }
          }
          return isResolved.test(networks)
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
    // The caches read only this cluster through it, so their notices concern no request.
    ReadContext own =
        ReadContext.of(
            web.node(),
            web.federation(),
            Caller.ANYBODY.within(view.scope()),
            Duration.ZERO,
            Notices.acceptingFailures());
    AtomicLong peerBytes = view.scope().isAll() ? web.guard().peerStationBytes() : new AtomicLong();
    return new Caches(new StationCache(vertx, own, web.alone(), peerBytes), new ColumnCache(own));
  }
}
