package org.mesohub.http.metadata;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi.ListedPlace;
import org.mesohub.api.NodeApi.ReadableStations;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.NodeApi.Version;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.api.routing.Scope;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.erddap.Dataset;
import org.mesohub.http.wire.erddap.Places;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.observation.station.Located;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.query.context.FederatedStationCache;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.Groups;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StationPlace;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.storage.scan.StoredStations;

/**
 * Caches the station list that HTTP responses are planned and described with, until the data
 * changes. It holds this cluster's stations, merged with those of its peers when a request involves
 * them. Thread-safe.
 */
public final class StationCache {
  private final Vertx vertx;
  private final ReadContext own;
  private final BooleanSupplier hasNoPeers;
  private final AtomicLong peerBytes;
  private final Merged auto;
  private final Merged all;
  private final PlausibleTimes plausible = new PlausibleTimes();
  private VersionedMemo<Known> memo = new VersionedMemo<>();
  private Version memoVersion = new Version(-1, List.of());

  private volatile @Nullable Known last;

  /**
   * A snapshot of the stations, in key order, and of the datasets derived from them.
   *
   * @param name a cache key that is unique to this snapshot
   * @param own the stations of this cluster
   * @param peers outcomes of the peers that were listed
   * @param places station list positions, for rows without coordinates
   * @param readable {@code own}, with the days that it lacks because chunks are lost
   * @param tracks the positions in the rows of those stations that have moved
   */
  public record Known(
      AnswerName name,
      List<StationInfo> own,
      List<PeerOutcome> peers,
      List<Site> sites,
      List<Dataset> datasets,
      Places places,
      ReadableStations readable,
      Map<StationKey, List<StationPlace>> tracks) {}

  /**
   * @param hasNoPeers whether the cluster currently has no peers
   * @param peerBytes is charged with the heap of the cached stations of peers
   */
  public StationCache(
      Vertx vertx, ReadContext own, BooleanSupplier hasNoPeers, AtomicLong peerBytes) {
    this.peerBytes = peerBytes;
    this.hasNoPeers = hasNoPeers;
    this.vertx = vertx;
    this.own = own;
    this.auto = new Merged(Scope.AUTO);
    this.all = new Merged(Scope.ALL);
  }

  /**
   * Returns this cluster's stations without querying peers. May lag under continuous writes, see
   * {@link VersionedMemo}.
   */
  public Future<Known> local() {
    return own.version().compose(version -> memo(version).get(version.epoch(), this::load));
  }

  /** Returns the positions of {@link #local}; reads nothing unless a station list has been put. */
  public Future<Places> places() {
    return own.version()
        .compose(version ->
            version.lists().equals(List.of())
                ? Future.succeededFuture(Places.NONE)
                : memo(version).get(version.epoch(), this::load).map(Known::places));
  }

  private Future<Known> currentLocal() {
    return own.version().compose(version -> memo(version).current(version.epoch(), this::load));
  }

  /**
   * Returns at least the stations with rows in the days and networks of a selection. Peers are
   * listed only if a query of that selection would reach them; their failures go to {@link
   * Exchange#recordListed}.
   *
   * @param found whether a snapshot has what the request needs; if not, {@link #confirmed} is used
   */
  public Future<Known> known(
      Exchange exchange, Scope scope, Selection selection, Predicate<Known> found) {
    return known(exchange, scope, selection, found, sites -> selection);
  }

  /**
   * As {@link #known(Exchange, Scope, Selection, Predicate)}, for names that only a list resolves.
   *
   * @param needed the part of the selection that the request means, given the stations of the
   *     clusters that have responded
   */
  public Future<Known> known(
      Exchange exchange,
      Scope scope,
      Selection selection,
      Predicate<Known> found,
      Function<List<Site>, Selection> needed) {
    return asksPeers(exchange, scope, selection)
        .compose(asks ->
            asks
                ? merged(exchange, scope, needed)
                : local()
                    .compose(known ->
                        found.test(known)
                            ? Future.succeededFuture(known)
                            : confirmed(exchange, scope, selection, needed)));
  }

  /**
   * Like {@link #known}, but includes every write acknowledged before the call. For listings, and
   * before responding "not found".
   */
  public Future<Known> confirmed(Exchange exchange, Scope scope, Selection selection) {
    return confirmed(exchange, scope, selection, sites -> selection);
  }

  /** As {@link #confirmed(Exchange, Scope, Selection)}, for names that only a list resolves. */
  public Future<Known> confirmed(
      Exchange exchange, Scope scope, Selection selection, Function<List<Site>, Selection> needed) {
    if (!mayQueryPeers(scope)) {
      return currentLocal();
    }
    return asksPeers(exchange, scope, selection)
        .compose(asks ->
            asks
                ? Future.succeededFuture(true)
                : exchange
                    .local()
                    .confirmPeers(selection)
                    .compose(confirmed -> asksPeers(exchange, scope, selection)))
        .compose(asks -> asks ? merged(exchange, scope, needed) : currentLocal());
  }

  /** A snapshot whose last times are those of the latest rows; see {@link PlausibleTimes}. */
  public Future<Known> plausible(Exchange exchange, Known known) {
    return plausible.of(exchange, known);
  }

  private boolean mayQueryPeers(Scope scope) {
    return scope != Scope.LOCAL && !hasNoPeers.getAsBoolean();
  }

  private Future<Boolean> asksPeers(Exchange exchange, Scope scope, Selection selection) {
    return mayQueryPeers(scope)
        ? exchange.context(scope).asksPeers(selection)
        : Future.succeededFuture(false);
  }

  private Future<Known> merged(
      Exchange exchange, Scope scope, Function<List<Site>, Selection> needed) {
    return (scope == Scope.ALL ? all : auto)
        .current()
        .compose(known -> {
          ReadContext context = exchange.context(scope);
          boolean anyDown =
              known.peers().stream()
                  .anyMatch(peer -> peer.isIncomplete() || peer.copyMicros() != 0);
          Future<List<PeerOutcome>> outcomes =
              anyDown
                  ? context
                      .meaning(needed.apply(known.sites()))
                      .compose(meant -> outcomesFor(context, meant, known.peers()))
                  : Future.succeededFuture(known.peers());
          return outcomes.map(peers -> {
            exchange.recordListed(peers);
            return known;
          });
        });
  }

  /**
   * The outcomes of the list of all stations that concern a selection, which a copy may cover
   * alone.
   */
  private static Future<List<PeerOutcome>> outcomesFor(
      ReadContext context, Selection selection, List<PeerOutcome> all) {
    return context
        .unaffectedPeers(selection)
        .compose(skipped -> {
          List<PeerOutcome> concerned =
              all.stream().filter(peer -> !skipped.contains(peer.cluster())).toList();
          if (selection.equals(Selection.ALL)
              || concerned.stream()
                  .noneMatch(peer ->
                      peer.state() == PeerOutcome.State.UNREACHABLE && peer.copyMicros() == 0)) {
            return Future.succeededFuture(concerned);
          }
          return context
              .aside(Notices.acceptingFailures())
              .listStations(selection)
              .map(listed -> concerned.stream().map(peer -> copyOr(peer, listed)).toList())
              .otherwise(concerned);
        });
  }

  private static PeerOutcome copyOr(PeerOutcome peer, Listed<?> listed) {
    return listed.peers().stream()
        .filter(one -> one.cluster().equals(peer.cluster()) && one.copyMicros() != 0)
        .findFirst()
        .orElse(peer);
  }

  /** The stations of all clusters within one scope. */
  private final class Merged {
    private final FederatedStationCache federated;
    private @Nullable Listed<StationInfo> source;
    private @Nullable Future<Known> known;
    private long chargedBytes;

    Merged(Scope scope) {
      federated = new FederatedStationCache(own, scope, System::nanoTime);
    }

    Future<Known> current() {
      return federated.current().compose(this::snapshotOf);
    }

    private synchronized Future<Known> snapshotOf(Listed<StationInfo> stations) {
      if (known == null || known.failed() || source != stations) {
        source = stations;
        known =
            readable()
                .compose(listed -> {
                  charge(stations.items().size() - listed.stations().size());
                  return vertx.executeBlocking(() -> snapshot(listed, stations), false);
                });
      }
      return known;
    }

    private synchronized void charge(long stationsOfPeers) {
      long bytes = Math.max(0, stationsOfPeers) * StoredStations.STATION_BYTES;
      peerBytes.addAndGet(bytes - chargedBytes);
      chargedBytes = bytes;
    }
  }

  /**
   * Returns the memo, or a new one if a station list has been put: that is rare, and its sender
   * expects to see it at once.
   */
  private synchronized VersionedMemo<Known> memo(Version version) {
    if (version.epoch() > memoVersion.epoch() && !version.lists().equals(memoVersion.lists())) {
      memo = new VersionedMemo<>();
      memoVersion = version;
    }
    return memo;
  }

  private Future<ReadableStations> readable() {
    return own.ownStations(Selection.ALL)
        .map(listed -> new ReadableStations(listed, Collections.emptySortedMap()))
        .recover(e ->
            ApiException.isCorrupt(e)
                ? own.readableStations(Selection.ALL)
                : Future.failedFuture(e));
  }

  /**
   * Reuses the last snapshot if the directory returns the identical list, as it does until a
   * change.
   */
  private Future<Known> load() {
    Known previous = last;
    return readable()
        .compose(listed ->
            previous != null && previous.own == listed.stations()
                ? Future.succeededFuture(previous)
                : vertx.executeBlocking(
                    () -> snapshot(listed, Listed.own(listed.stations())), false))
        .onSuccess(known -> last = known)
        .onFailure(e -> last = null);
  }

  private static Known snapshot(ReadableStations readable, Listed<StationInfo> stations) {
    List<StationInfo> list = stations.items();
    List<Site> sites = list.stream().map(StationCache::site).toList();

    AnswerName name = AnswerName.lasting("stations " + UUID.randomUUID());
    List<Dataset> datasets = datasets(sites, readable);
    Map<StationKey, List<StationPlace>> tracks =
        list.stream()
            .filter(info -> info.places().size() > (info.history().hasMoved() ? 0 : 1))
            .collect(Collectors.toMap(StationInfo::key, StationInfo::places));
    return new Known(
        name,
        readable.stations(),
        stations.peers(),
        sites,
        datasets,
        places(list),
        readable,
        tracks);
  }

  static Places places(List<StationInfo> stations) {
    return new Places(
        stations.stream()
            .map(StationCache::listed)
            .filter(one -> one.periods().stream().anyMatch(Located::hasPosition))
            .toList());
  }

  static List<Dataset> datasets(List<Site> sites, ReadableStations readable) {
    String warning = warning(readable);
    return Dataset.of(sites).stream().map(one -> one.withWarning(warning)).toList();
  }

  /** The warning for figures derived from a station list; empty when no chunk is lost. */
  public static String warning(ReadableStations readable) {
    SortedMap<Day, String> gaps = readable.gaps();
    if (gaps.isEmpty()) {
      return "";
    }
    String days =
        gaps.size() == 1
            ? gaps.firstKey().toString()
            : gaps.size() + " days from " + gaps.firstKey() + " to " + gaps.lastKey();
    return "INCOMPLETE: chunks of "
        + days
        + " are lost, so networks, stations, variables and times may be missing here."
        + " 'mesohub status' lists the damage, 'mesohub repair' repairs it.";
  }

  /** A station at its recorded positions, regardless of its rows. */
  private static Site listed(StationInfo info) {
    RecordHistory history = info.history();
    if (history.isDetailed()) {
      Description first = history.periods().get(0).description();
      return Site.of(info.key()).with(first, StationTimeline.of(history, first, List.of()));
    }
    ListedPlace place = info.listed();
    return Site.of(info.key()).at(place.latitude(), place.longitude(), place.elevationMetres());
  }

  public static Site site(StationInfo info) {
    return new Site(
        info.key(),
        info.description(),
        info.firstMicros(),
        info.lastMicros(),
        info.rows(),
        info.variables(),
        StationTimeline.isPlain(info.history(), info.description(), info.places())
            ? StationTimeline.NONE
            : StationTimeline.of(info.history(), info.description(), info.places()),
        GaugeRecord.of(info.history()),
        Groups.attributes(info.history(), System.currentTimeMillis() * 1_000));
  }
}
