package org.mesohub.federation.listing;

import com.google.protobuf.Message;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.api.Reach;
import org.mesohub.api.RelayedList;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.api.routing.PeerView;
import org.mesohub.api.routing.Scope;
import org.mesohub.api.routing.Share;
import org.mesohub.api.routing.Ticket;
import org.mesohub.api.routing.Wanted;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.FederationSettings.Dial;
import org.mesohub.federation.peer.InboundPeerGuard;
import org.mesohub.federation.peer.ListCall;
import org.mesohub.federation.peer.PeerListClient;
import org.mesohub.federation.peer.PeerOutcomes;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.RequestIds;
import org.mesohub.federation.peer.SharingPolicies;
import org.mesohub.federation.peer.WaitBudget;
import org.mesohub.federation.query.Forwarder;
import org.mesohub.federation.query.RoutePlanner;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StoredStations;
import org.mesohub.support.heap.HeapPool;

/**
 * Scatter-gather for lists of stations and days. Peers are chosen as for row queries; each returns
 * all that it has, and the outcome for each is reported.
 */
public record ListFanOut(
    Vertx vertx,
    FederationSettings settings,
    WorkerExecutor workers,
    InboundPeerGuard guard,
    RoutePlanner planner,
    SharingPolicies policies,
    List<PeerTracker> trackers,
    PeerListClient peers) {

  /** Serves a list request from a client of this cluster. */
  public <T, R extends Message> Future<Listed<T>> list(
      FederatedListing<T, R> listing, NodeApi local, Selection selection, Reach reach) {
    return scatterGather(
        listing,
        local,
        local.canonical(selection),
        Ticket.issue(RequestIds.random(), settings.cluster(), settings.hops(), reach.anonymous()),
        settings.patience(),
        reach);
  }

  /** See {@link NodeApi#unaffectedPeers}. */
  public Future<Set<String>> unaffected(NodeApi local, Selection selection, Scope scope) {
    return planner
        .route(
            vertx.getOrCreateContext(),
            local,
            newTicket(),
            local.canonical(selection),
            scope,
            trackers,
            true)
        .map(Ticket::asked);
  }

  private Future<Ticket> routed(NodeApi local, Selection selection, Scope scope, Ticket ticket) {
    return planner.route(
        vertx.getOrCreateContext(),
        local,
        ticket,
        local.canonical(selection),
        scope,
        trackers,
        false);
  }

  private Ticket newTicket() {
    return Ticket.issue(RequestIds.random(), settings.cluster(), settings.hops());
  }

  /** The whole list of one peer and the clusters behind it. */
  <T, R extends Message> Future<Listed<T>> inBackground(
      FederatedListing<T, R> listing, PeerTracker tracker) {
    Ticket ticket =
        newTicket()
            .skipping(List.of(Ticket.BACKGROUND))
            .passedOn(settings.cluster(), List.of(tracker.cluster()));
    return request(
        listing,
        tracker,
        tracker.names().unrouted(),
        new RelayedList(ticket, Selection.ALL, settings.patience().toMillis()),
        Reach.NO_DEADLINE,
        call -> {});
  }

  private <T, R extends Message> Future<Listed<T>> request(
      FederatedListing<T, R> listing,
      PeerTracker tracker,
      LinkNames names,
      RelayedList relayed,
      long deadlineNanos,
      Consumer<ListCall<?, R>> onStart) {
    // Requests that do not need a hung peer may be waiting for the list of all stations.
    boolean seemsHung = tracker.isDown() && tracker.isStreaming();
    return peers.request(
        tracker,
        names,
        listing.method(),
        FederationCodec.write(relayed),
        new WaitBudget(vertx, Duration.ofMillis(relayed.patienceMillis()), deadlineNanos),
        seemsHung ? onStart.andThen(call -> call.failUnlessHeard(vertx, tracker)) : onStart,
        messages -> decode(listing, tracker, messages));
  }

  /**
   * Those of some peers that a read would query.
   *
   * @param selection with the stored names of networks
   */
  public Future<List<PeerTracker>> queried(
      NodeApi local, Selection selection, Scope scope, List<PeerTracker> among, Ticket ticket) {
    return routed(local, selection, scope, ticket)
        .compose(routed ->
            selectPeers(
                local,
                selection,
                scope,
                among.stream().filter(peer -> routed.mayAsk(peer.cluster())).toList(),
                routed));
  }

  /** The peers that a redirected client should query directly, with their endpoints. */
  public Future<List<PeerOutcome>> referrals(NodeApi local, Selection selection, Scope scope) {
    Future<List<PeerTracker>> wanted =
        scope == Scope.LOCAL
            ? Future.succeededFuture(List.of())
            : queried(local, local.canonical(selection), scope, trackers, newTicket());
    return wanted.map(targets ->
        targets.stream()
            .map(tracker ->
                new PeerOutcome(
                    tracker.cluster(),
                    State.NOT_ASKED,
                    0,
                    tracker.peer().publicEndpoints().isEmpty()
                        ? "it has no address: only this cluster can query it"
                        : "",
                    tracker.peer().publicEndpoints().stream().map(Object::toString).toList()))
            .toList());
  }

  /**
   * Serves a forwarded list request. Fails as TOKEN_CONFLICT if it is a duplicate.
   *
   * @param caller the authenticated principal; null if authentication is not required
   */
  public <T, R extends Message> Future<Listed<T>> serve(
      FederatedListing<T, R> listing,
      NodeApi local,
      RelayedList relayed,
      @Nullable String caller,
      Reach reach) {
    Ticket ticket = guard.admit(relayed.ticket(), caller);
    guard.deduplicate(ticket, List.of(), reach.deadlineNanos());
    List<PeerTracker> sources = policies.sources(ticket.path());
    Selection selection = local.canonical(relayed.selection());
    policies.requireCurrentNames(ticket, selection.namedNetworks());
    NetworkAccess access = policies.now().along(ticket.path());
    if (access.only() != null) {
      Set<String> networks =
          access.among(selection.networks().isEmpty() ? access.only() : selection.networks());
      // Their owners are asked, so that an outage is reported; their items are removed below.
      networks.addAll(policies.undecided(ticket, selection.networks()));
      if (networks.isEmpty()) {
        return Future.succeededFuture(Listed.own(List.of()));
      }
      selection =
          new Selection(
              selection.range(),
              selection.stations(),
              networks,
              selection.bbox(),
              selection.where());
    }
    return new ListFanOut(vertx, settings, workers, guard, planner, policies, sources, peers)
        .scatterGather(
            listing,
            local,
            selection,
            ticket,
            settings.patience(relayed.patienceMillis()),
            new Reach(Scope.ALL, reach.deadlineNanos(), reach.whenGone()))
        .map(all ->
            new Listed<>(
                listing.visible(all.items(), policies.now().along(ticket.path())), all.peers()));
  }

  private <T, R extends Message> Future<Listed<T>> scatterGather(
      FederatedListing<T, R> listing,
      NodeApi local,
      Selection selection,
      Ticket ticket,
      Duration timeout,
      Reach reach) {
    return routed(local, selection, reach.scope(), ticket)
        .compose(routed -> gather(listing, local, selection, routed, timeout, reach));
  }

  private <T, R extends Message> Future<Listed<T>> gather(
      FederatedListing<T, R> listing,
      NodeApi local,
      Selection selection,
      Ticket ticket,
      Duration timeout,
      Reach reach) {
    Scope scope = reach.scope();
    List<PeerTracker> candidates =
        scope == Scope.LOCAL
            ? List.of()
            : trackers.stream()
                .filter(
                    tracker -> tracker.peer().dial() != Dial.CONTRACT) // legacy peers lack the RPC
                .filter(tracker -> ticket.mayAsk(tracker.cluster()))
                .toList();
    if (candidates.isEmpty()) {
      return listing.listLocal(local, selection).map(Listed::own);
    }
    Set<PeerTracker> describing =
        listing.includesEmptyNetworks() ? planner.mayDescribe(selection, candidates) : Set.of();
    return selectPeers(local, selection, scope, candidates, ticket)
        .map(holders ->
            candidates.stream()
                .filter(peer -> holders.contains(peer) || describing.contains(peer))
                .toList())
        .compose(trackers -> {
          if (trackers.isEmpty()) {
            return listing.listLocal(local, selection).map(Listed::own);
          }
          List<PeerTracker> targets =
              trackers.subList(0, Math.min(trackers.size(), ticket.fanOutMax()));
          List<String> called =
              targets.stream()
                  .filter(tracker -> !tracker.breaker().isOpen())
                  .map(PeerTracker::cluster)
                  .toList();
          Ticket forwarded =
              called.isEmpty() ? ticket : ticket.passedOn(settings.cluster(), called);
          var relayed = new RelayedList(forwarded, selection, timeout.toMillis());
          Future<List<T>> own = listing.listLocal(local, selection);
          List<ListCall<?, R>> calls = new ArrayList<>();
          reach.whenGone().accept(() -> List.copyOf(calls).forEach(ListCall::close));
          List<Future<Listed<T>>> peerLists =
              targets.stream()
                  .map(tracker ->
                      request(
                          listing,
                          tracker,
                          tracker.names(ticket.routes()),
                          relayed,
                          reach.deadlineNanos(),
                          calls::add))
                  .toList();
          int overLimit = trackers.size() - targets.size();
          Callable<Listed<T>> combine =
              () ->
                  new Listed<>(
                      merged(listing, own.result(), peerLists),
                      combineOutcomes(ticket, targets, called, peerLists, overLimit));
          HeapPool.Reservation heap = charge(peerLists);
          return (peerLists.isEmpty() ? Future.succeededFuture() : Future.join(peerLists))
              .compose(all -> own)
              .compose(listed -> workers.executeBlocking(combine, false))
              .andThen(merged -> heap.close());
        });
  }

  /** Charges the lists of peers from the end of their calls, while they wait for the slowest. */
  private static <T> HeapPool.Reservation charge(List<Future<Listed<T>>> lists) {
    HeapPool.Reservation heap = HeapPool.PROCESS.reservation();
    var items = new AtomicLong();
    for (Future<Listed<T>> list : lists) {
      list.onSuccess(
          one -> heap.growTo(items.addAndGet(one.items().size()) * StoredStations.STATION_BYTES));
    }
    return heap;
  }

  /** The outcomes of all queried clusters, both direct peers and downstream ones. */
  private List<PeerOutcome> combineOutcomes(
      Ticket ticket,
      List<PeerTracker> targets,
      List<String> called,
      List<? extends Future<? extends Listed<?>>> responses,
      int overLimit) {
    var own = new ArrayList<PeerOutcome>();
    var downstream = new ArrayList<PeerOutcome>();
    for (Future<? extends Listed<?>> response : responses) {
      List<PeerOutcome> outcomes = response.result().peers();
      own.add(outcomes.get(0));
      downstream.addAll(outcomes.subList(1, outcomes.size()));
    }
    if (overLimit > 0) {
      own.add(
          new PeerOutcome(
              overLimit + " more clusters",
              State.REFUSED,
              0,
              "the fan-out limit for one request was reached"));
    }
    return PeerOutcomes.of(
        own,
        targets.stream()
            .filter(PeerTracker::isSameByAnyRoute)
            .map(PeerTracker::cluster)
            .filter(peer -> !called.contains(peer))
            .toList(),
        downstream,
        ticket.caller().equals(settings.cluster()));
  }

  /** The candidates that may hold rows of a selection. */
  private Future<List<PeerTracker>> selectPeers(
      NodeApi local,
      Selection selection,
      Scope scope,
      List<PeerTracker> candidates,
      Ticket ticket) {
    Wanted wanted = Forwarder.wanted(selection, scope);
    List<PeerView> views =
        candidates.stream()
            .map(peer -> Forwarder.view(peer, ticket.routes(), ticket.asked()))
            .toList();
    if (wanted == null || planner.isRuledOut(wanted, candidates, views)) {
      return Future.succeededFuture(List.of());
    }
    return planner
        .plan(local, wanted, candidates, views, commit -> null)
        .map(plan -> plan.shares().stream().map(Share::peer).toList())
        .map(names ->
            candidates.stream().filter(tracker -> names.contains(tracker.cluster())).toList());
  }

  /** Decodes a peer's response. The peer's own outcome precedes those of downstream clusters. */
  private static <T, R extends Message> Listed<T> decode(
      FederatedListing<T, R> listing, PeerTracker tracker, List<R> messages) {
    var items = new ArrayList<T>();
    var outcomes = new ArrayList<PeerOutcome>();
    for (R message : messages) {
      items.addAll(listing.items(message));
      outcomes.addAll(listing.downstreamOutcomes(message));
    }
    outcomes.add(0, new PeerOutcome(tracker.cluster(), State.OK, items.size(), ""));
    return new Listed<>(items, outcomes);
  }

  private static <T, R extends Message> List<T> merged(
      FederatedListing<T, R> listing, List<T> localItems, List<Future<Listed<T>>> peerLists) {
    var lists = new ArrayList<Collection<T>>();
    lists.add(localItems);
    peerLists.forEach(other -> lists.add(other.result().items()));
    return listing.merge(lists);
  }
}
