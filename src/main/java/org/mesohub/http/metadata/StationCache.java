package org.mesohub.http.metadata;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.ListedPlace;
import org.mesohub.api.NodeApi.ReadableStations;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.NodeApi.Version;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.http.body.Exchange;
import org.mesohub.observation.Day;
import org.mesohub.query.Selection;
import org.mesohub.routing.Scope;
import org.mesohub.web.Site;
import org.mesohub.web.erddap.Dataset;
import org.mesohub.web.erddap.Places;

/**
 * Caches the station list that responses are planned with and describe, until the data changes. It
 * holds this cluster's stations, merged with those of its peers when a request concerns them.
 * Thread-safe.
 */
public final class StationCache {
  private final Vertx vertx;
  private final NodeApi node;

  private final BooleanSupplier alone;
  private final Merged auto;
  private final Merged all;
  private VersionedMemo<Known> kept = new VersionedMemo<>();
  private Version listed = new Version(-1, List.of());

  private volatile @Nullable Known last;

  /**
   * The stations, ascending, and the datasets that they make.
   *
   * @param name of all this, which nothing else has
   * @param own what it was made of, stations of this cluster
   * @param peers outcomes of the clusters that were asked for theirs
   * @param places for rows that do not tell theirs
   * @param readable own, with the days that are missing from it because chunks are lost
   */
  public record Known(
      AnswerName name,
      List<StationInfo> own,
      List<PeerOutcome> peers,
      List<Site> sites,
      List<Dataset> datasets,
      Places places,
      ReadableStations readable) {}

  /**
   * @param alone whether there are no other clusters now
   */
  public StationCache(Vertx vertx, NodeApi node, BooleanSupplier alone) {
    this.alone = alone;
    this.vertx = vertx;
    this.node = node;

    this.auto = new Merged(Scope.AUTO);
    this.all = new Merged(Scope.ALL);
  }

  /**
   * The stations of this cluster; asks nobody. May lag under continuous writes, see {@link
   * VersionedMemo}.
   */
  public Future<Known> local() {
    return node.version().compose(now -> kept(now).get(now.epoch(), this::make));
  }

  /** The places of {@link #local}; reads nothing unless a station list has been put. */
  public Future<Places> places() {
    return node.version()
        .compose(
            now ->
                now.lists().equals(List.of())
                    ? Future.succeededFuture(Places.NONE)
                    : kept(now).get(now.epoch(), this::make).map(Known::places));
  }

  private Future<Known> currentLocal() {
    return node.version().compose(now -> kept(now).current(now.epoch(), this::make));
  }

  /**
   * At least the stations with rows in the days and networks of a selection. Peers are asked only
   * if a query of those would ask them; their failures go to {@link Exchange#require}.
   *
   * @param found whether a list has what the request looks for; if not, it is confirmed to be
   *     current
   */
  public Future<Known> known(
      Exchange exchange, Scope scope, Selection selection, Predicate<Known> found) {
    return asksPeers(exchange, scope, selection)
        .compose(
            asks ->
                asks
                    ? merged(exchange, scope)
                    : local()
                        .compose(
                            known ->
                                found.test(known)
                                    ? Future.succeededFuture(known)
                                    : confirmed(exchange, scope, selection)));
  }

  /** The same with everything acknowledged before the call, for lists and before "not found". */
  public Future<Known> confirmed(Exchange exchange, Scope scope, Selection selection) {
    if (!mayAsk(scope)) {
      return currentLocal();
    }
    return asksPeers(exchange, scope, selection)
        .compose(
            asks ->
                asks
                    ? Future.succeededFuture(true)
                    : node.peerVersions(true)
                        .compose(confirmed -> asksPeers(exchange, scope, selection)))
        .compose(asks -> asks ? merged(exchange, scope) : currentLocal());
  }

  private boolean mayAsk(Scope scope) {
    return scope != Scope.LOCAL && !alone.getAsBoolean();
  }

  private Future<Boolean> asksPeers(Exchange exchange, Scope scope, Selection selection) {
    return mayAsk(scope)
        ? exchange.node(scope).asksPeers(selection)
        : Future.succeededFuture(false);
  }

  private Future<Known> merged(Exchange exchange, Scope scope) {
    return (scope == Scope.ALL ? all : auto)
        .current()
        .map(
            known -> {
              exchange.require(known.peers());
              return known;
            });
  }

  /** The stations of all clusters within one scope. */
  private final class Merged {
    private final FederatedStationCache far;
    private @Nullable Listed<StationInfo> source;
    private @Nullable Future<Known> known;

    Merged(Scope scope) {
      far = new FederatedStationCache(node, scope, System::nanoTime);
    }

    Future<Known> current() {
      return far.current().compose(this::derived);
    }

    private synchronized Future<Known> derived(Listed<StationInfo> stations) {
      if (known == null || known.failed() || source != stations) {
        source = stations;
        known =
            readable().compose(own -> vertx.executeBlocking(() -> describe(own, stations), false));
      }
      return known;
    }
  }

  /** Lists of stations are put now and then, and by people who look: they are never waited for. */
  private synchronized VersionedMemo<Known> kept(Version now) {
    if (now.epoch() > listed.epoch() && !now.lists().equals(listed.lists())) {
      kept = new VersionedMemo<>();
      listed = now;
    }

    return kept;
  }

  private Future<ReadableStations> readable() {
    return node.stations(Selection.ALL)
        .map(own -> new ReadableStations(own, Collections.emptySortedMap()))
        .recover(
            e ->
                ApiException.isCorrupt(e)
                    ? node.readableStations(Selection.ALL)
                    : Future.failedFuture(e));
  }

  /** The same as before when nothing changed, for which a node gives the same list. */
  private Future<Known> make() {
    Known before = last;
    return readable()
        .compose(
            own ->
                before != null && before.own == own.stations()
                    ? Future.succeededFuture(before)
                    : vertx.executeBlocking(() -> describe(own, Listed.own(own.stations())), false))
        .onSuccess(known -> last = known);
  }

  private static Known describe(ReadableStations readable, Listed<StationInfo> stations) {
    List<StationInfo> list = stations.items();
    List<Site> sites = list.stream().map(StationCache::site).toList();
    List<Site> listed = list.stream().map(StationCache::listed).filter(Site::hasPosition).toList();
    AnswerName name = AnswerName.lasting("stations " + UUID.randomUUID());
    String warning = warning(readable);
    List<Dataset> datasets =
        Dataset.of(sites).stream().map(one -> one.withWarning(warning)).toList();
    return new Known(
        name, readable.stations(), stations.peers(), sites, datasets, new Places(listed), readable);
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

  /** A station where lists have it, whatever its rows say. */
  private static Site listed(StationInfo info) {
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
        info.variables());
  }
}
