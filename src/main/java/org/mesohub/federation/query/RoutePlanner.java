package org.mesohub.federation.query;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.api.FederationApi.Copied;
import org.mesohub.api.NodeApi;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.DaysPart;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.Forwarding;
import org.mesohub.api.routing.Held;
import org.mesohub.api.routing.HeldInPart;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.api.routing.NotedDays;
import org.mesohub.api.routing.PeerView;
import org.mesohub.api.routing.Routes;
import org.mesohub.api.routing.Scope;
import org.mesohub.api.routing.Share;
import org.mesohub.api.routing.Ticket;
import org.mesohub.api.routing.Wanted;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.LocalCommits;
import org.mesohub.federation.digest.LocalDigest;
import org.mesohub.federation.peer.OverflowLocations;
import org.mesohub.federation.peer.PeerRoutes;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.sync.DeletionExchange;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Edits;
import org.mesohub.storage.catalog.SharedRows;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.QueryEdits;
import org.mesohub.storage.scan.Selection;

/**
 * Plans which peers a read queries, from the catalogue and the peers' state. Thread-safe.
 *
 * @param outdated see {@link EditUnion}
 */
public record RoutePlanner(
    FederationSettings settings,
    LocalCommits commits,
    OverflowLocations overflow,
    WorkerExecutor workers,
    Supplier<Predicate<StationKey>> outdated) {
  /** The pairs of a day and a network up to which a plan needs no worker. */
  private static final long INLINE_PAIRS_MAX = 1_024;

  private static final long INLINE_DAYS_MAX = 8;

  /**
   * Chooses the routes of a request, and rules out the clusters that are down or have a stale
   * digest, and that its selection cannot concern. They are not queried, neither by this cluster
   * nor by a hub.
   *
   * @param assumeDown judges every cluster as if it were down, for one that has just failed
   */
  public Future<Ticket> route(
      Context context,
      NodeApi local,
      Ticket ticket,
      Selection selection,
      Scope scope,
      List<PeerTracker> peers,
      boolean assumeDown) {
    Wanted wanted = Forwarder.wanted(selection, scope);
    long now = System.nanoTime();
    if (wanted == null
        || scope == Scope.LOCAL
        || peers.stream()
            .allMatch(peer ->
                peer.peer().dial() == FederationSettings.Dial.CONTRACT
                    || (!assumeDown && peer.view().isCurrent(now) && !peer.isDown()))) {
      return Future.succeededFuture(PeerRoutes.choose(ticket, peers, settings.cluster()));
    }
    List<StationSelector> bare =
        selection.stations().stream().filter(one -> one.network().isEmpty()).toList();
    // Stations that cannot be listed count as unknown.
    Future<List<NodeApi.StationInfo>> stations =
        bare.isEmpty()
            ? Future.succeededFuture(List.of())
            : local.stations(Selection.ALL.withStations(bare)).otherwise(List.of());
    var connecting =
        peers.stream()
            .filter(peer -> peer.mayContribute(selection))
            .map(PeerTracker::firstContact)
            .toArray(CompletableFuture<?>[]::new);
    return Future.fromCompletionStage(CompletableFuture.allOf(connecting), context)
        .compose(connected -> local.version())
        .compose(current -> stations)
        .compose(own ->
            workers.executeBlocking(
                () -> {
                  Ticket routed = PeerRoutes.choose(ticket, peers, settings.cluster());
                  return skipping(
                      routed,
                      impact(selection, wanted, peers, routed.routes(), own, assumeDown),
                      peers);
                },
                false));
  }

  private static Ticket skipping(Ticket ticket, OutageImpact impact, List<PeerTracker> peers) {
    Set<String> skipped = impact.unaffected();
    if (skipped.stream().anyMatch(cluster -> !isQuiet(peers, cluster))) {
      peers.forEach(PeerTracker::onOutageBypassed);
    }
    return ticket.with(ticket.routes().bypassing(impact.bypassed())).skipping(skipped);
  }

  private static boolean isQuiet(List<PeerTracker> peers, String cluster) {
    return peers.stream().anyMatch(peer -> peer.quiet().contains(cluster));
  }

  private OutageImpact impact(
      Selection selection,
      Wanted wanted,
      List<PeerTracker> peers,
      Routes chosen,
      List<NodeApi.StationInfo> stations,
      boolean assumeDown) {
    CatalogueState state = commits.now();
    var networks = new HashSet<>(selection.networks());
    selection.stations().forEach(station -> networks.add(station.network()));
    Set<String> owned = settings.claimed();
    networks.removeIf(network ->
        !owned.contains(network)
            && state.days().values().stream().noneMatch(day -> day.networks().contains(network)));
    List<StationKey> keys = stations.stream().flatMap(NodeApi.StationInfo::keys).toList();
    return new OutageImpact(
        selection,
        peers.stream().flatMap(peer -> routes(peer, chosen, wanted, state, assumeDown)).toList(),
        networks,
        keys);
  }

  private Stream<OutageImpact.Route> routes(
      PeerTracker peer, Routes chosen, Wanted wanted, CatalogueState state, boolean assumeDown) {
    var required = new HashSet<String>(Objects.requireNonNullElse(peer.peer().joint(), Set.of()));
    var copies = new HashSet<String>();
    peer.remembered()
        .days()
        .forEach((network, days) -> {
          if (wanted.scope() == Scope.AUTO
              && settings.claimed().contains(network)
              && days.stream()
                  .filter(day -> wanted.firstDay() <= day && day <= wanted.lastDay())
                  .map(day -> state.days().get(new Day(day)))
                  .allMatch(own -> own != null && own.present().contains(network))) {
            copies.add(network);
          }
        });
    overflow
        .now()
        .getOrDefault(peer.cluster(), NotedDays.NONE)
        .within(wanted)
        .days()
        .values()
        .forEach(required::addAll);
    PeerView view = peer.view();
    LinkNames names = peer.names(chosen);
    long now = System.nanoTime();
    return peer.holdings(chosen).stream()
        .map(known ->
            new OutageImpact.Route(
                known,
                names,
                view.of(known.cluster()).isCurrent(now),
                assumeDown || known.isDown(),
                known.hops() == 0 ? required : Set.of(),
                copies));
  }

  /**
   * The running peers that may have station records of a selected network without rows. A peer
   * announces such a network only if it is shared by name, so a configured peer may always have
   * one, unless all of it is copied here.
   */
  public Set<PeerTracker> mayDescribe(Selection selection, List<PeerTracker> peers) {
    SortedSet<String> named = Forwarder.networks(selection);
    var empty = new HashSet<String>();
    if (named == null) {
      peers.forEach(peer -> peer.announced().forEach(one -> empty.add(one.network())));
    } else {
      empty.addAll(named);
    }
    peers.forEach(peer -> peer.view().digests().forEach(one -> empty.removeAll(one.networks())));
    for (var days = commits.now().days().values().iterator();
        !empty.isEmpty() && days.hasNext(); ) {
      empty.removeAll(days.next().networks());
    }
    return peers.stream()
        .filter(peer -> !peer.isDown() && peer.mayContribute(selection))
        .filter(peer ->
            named != null
                ? !empty.isEmpty()
                : (peer.peer().joint() == null && !peer.isCopiedWhole())
                    || peer.announced().stream().anyMatch(one -> empty.contains(one.network()))
                    || peer.view().digests().stream().anyMatch(one -> one.networks().isEmpty()))
        .collect(Collectors.toSet());
  }

  /** Whether the digests alone rule out every peer. Fast enough for an event loop. */
  public boolean isRuledOut(Wanted wanted, List<PeerTracker> peers, List<PeerView> views) {
    // A follower knows of overflowed rows only after its read barrier.
    return overflow.now().isEmpty()
        && peers.stream().noneMatch(peer -> peer.peer().overflow())
        && (wanted.scope() == Scope.LOCAL || !RulingPeers.anyOf(peers, wanted))
        && !Forwarding.mayHold(wanted, views, System.nanoTime());
  }

  /**
   * Plans after the read barrier of {@code local}.
   *
   * @param views one for each of {@code peers}, in the same order
   */
  public Future<FanOutPlan> plan(
      NodeApi local,
      Wanted wanted,
      List<PeerTracker> peers,
      List<PeerView> views,
      Forwarder.OwnFilter filter) {
    return local
        .version()
        .compose(current ->
            Work.run(
                workers,
                isQuick(wanted, views),
                () -> plan(wanted, peers, views, filter, current.commit())));
  }

  private boolean isQuick(Wanted wanted, List<PeerView> views) {
    CatalogueState state = commits.now();
    long pairs = 0;
    for (PeerView view : views) {
      if (!view.isCurrent(System.nanoTime())) {
        return false;
      }
      for (Digest digest : view.digests()) {
        long days =
            1L
                + Math.min(wanted.lastDay(), digest.lastDay())
                - Math.max(wanted.firstDay(), digest.firstDay());
        pairs +=
            Math.max(0, days)
                * Objects.requireNonNullElse(wanted.networks(), digest.networks()).size();
      }
    }
    long localDays = Math.min(state.days().size(), 1L + wanted.lastDay() - wanted.firstDay());
    return pairs <= INLINE_PAIRS_MAX
        && localDays <= INLINE_DAYS_MAX
        && state.tombstones().isEmpty()
        && (state.edits().isEmpty() || state.edits().isIndexed());
  }

  /**
   * @param commit the local read sees at least this one
   */
  private FanOutPlan plan(
      Wanted wanted,
      List<PeerTracker> peers,
      List<PeerView> views,
      Forwarder.OwnFilter filter,
      long commit) {
    var mirrors = new HashMap<String, Copied>();
    for (int i = 0; i < peers.size(); i++) {
      Copied mirror = peers.get(i).mirrored(views.get(i).version());
      if (mirror != null) {
        mirrors.put(peers.get(i).cluster(), mirror);
      }
    }
    // Read after the cursors, so that it has the tombstones that they cover.
    CatalogueState state = commits.now();
    if (hasChanged(state, wanted, commit)) {
      mirrors.clear(); // the cursors may cover rows that the snapshot lacks
    }
    var replicated = new HashMap<String, Choice>();
    var gaps = new HashMap<String, List<DaysPart>>();
    mirrors.forEach((peer, mirror) -> {
      replicated.put(peer, mirror.choice());
      gaps.put(peer, gaps(state, peer, mirror));
    });
    var relation =
        new HeldInPart(overflow.now(), NotedDays.NONE, replicated, gaps, settings.claimed());
    NotedDays localDays = LocalDigest.stored(state, wanted);
    var held = new Held(filter.of(state.commit()), localDays.days());
    List<Share> shares = Forwarding.plan(wanted, held, views, relation, System.nanoTime()).shares();
    if (wanted.scope() != Scope.LOCAL && RulingPeers.anyOf(peers, wanted)) {
      shares = RulingPeers.add(shares, peers, wanted, relation);
    }
    if (shares.isEmpty()) {
      return FanOutPlan.NO_PEERS;
    }
    var range =
        new TimeRange(
            new Day(wanted.firstDay()).startMicros(), new Day(wanted.lastDay()).endMicros());
    NotedDays deleted = new NotedDays(SharedRows.deleted(state, range)).within(wanted);

    return FanOutPlan.of(
        shares,
        localDays.with(deleted.days()).days(),
        !state.stationPages().isEmpty() || !state.edits().isEmpty(),
        EditUnion.of(
            state.edits().ledger(), state.edits().isEmpty() ? null : this::moves, outdated),
        relation.owned(settings.owned(), settings.cluster(), wanted),
        commit);
  }

  private static boolean hasChanged(CatalogueState state, Wanted wanted, long commit) {
    return state.commit() > commit
        && (state.edits().commit() > commit
            || state.daysBetween(new Day(wanted.firstDay()), new Day(wanted.lastDay())).stream()
                .anyMatch(day -> day.getValue().version() > commit));
  }

  /** The edits of this cluster that can change the result of a query. */
  public Future<List<Edit>> edits(Query query) {
    Edits edits = commits.now().edits();
    return edits.isEmpty()
        ? Future.succeededFuture(List.of())
        : workers.executeBlocking(
            () ->
                Stream.concat(QueryEdits.of(edits.ledger(), query).stream(), moves(query).stream())
                    .toList(),
            false);
  }

  private List<Edit> moves(Query query) {
    try (LocalCommits.Kept pinned = commits.keep()) {
      return commits.engine().moves(pinned.state(), query);
    }
  }

  /**
   * Days on which a cursor proves nothing. Retention and local deletions remove copies; a third
   * cluster's deletion may uncover versions of the peer that were not stored because they had lost.
   */
  private static List<DaysPart> gaps(CatalogueState state, String peer, Copied mirror) {
    var gaps = new ArrayList<>(mirror.gaps());
    gaps.add(DaysPart.days(Integer.MIN_VALUE, SharedRows.expiredThrough(state)));
    DeletionExchange.outgoing(state.tombstones(), peer, Choice.ALL)
        .map(DeletionExchange::days)
        .forEach(gaps::add);
    return DaysPart.covering(gaps);
  }
}
