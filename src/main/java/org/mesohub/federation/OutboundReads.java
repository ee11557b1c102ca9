package org.mesohub.federation;

import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.NodeApi;
import org.mesohub.api.ObjectApi;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.Reach;
import org.mesohub.api.routing.PeerView;
import org.mesohub.api.routing.Ticket;
import org.mesohub.federation.digest.DigestBarrier;
import org.mesohub.federation.digest.DigestPublisher;
import org.mesohub.federation.listing.ListFanOut;
import org.mesohub.federation.objects.FederatedObjects;
import org.mesohub.federation.objects.ObjectLocator;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.RequestIds;
import org.mesohub.federation.query.ConfirmedReads;
import org.mesohub.federation.query.FanOut.Request;
import org.mesohub.federation.query.FanOutPlan;
import org.mesohub.federation.query.Forwarder;
import org.mesohub.federation.question.PeerOwners;
import org.mesohub.storage.scan.AnswerMerge.Order;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

/** Routes the reads of this cluster's clients to one set of peers. Thread-safe. */
record OutboundReads(
    NodeApi local,
    Forwarder forwarder,
    ListFanOut lister,
    ObjectLocator locator,
    Map<String, PeerClient> clients,
    DigestPublisher publisher,
    DigestBarrier barrier,
    ConfirmedReads confirmed,
    ResultWarnings warnings)
    implements PeerOwners.Links {

  /** Passes the {@link DigestBarrier}. */
  Future<Void> confirmDigests(long deadlineNanos) {
    return lister.trackers().isEmpty() ? Future.succeededFuture() : barrier.await(deadlineNanos);
  }

  /** See {@link NodeApi#peerVersions}. */
  String peerVersions() {
    long now = System.nanoTime();
    var versions = new StringJoiner(" ");
    for (PeerTracker peer : lister.trackers()) {
      PeerView view = peer.view();
      Stream.concat(Stream.of(view), view.behind().stream().map(PeerView.Behind::view))
          .forEach(one ->
              versions.add(
                  one.peer() + "=" + one.version() + (peer.isInOrder(one, now) ? "" : "?")));
    }
    return versions.toString() + lister.policies().receivedVersion();
  }

  /**
   * Refreshes the digests of quiet streams that concern a selection. That costs a round trip, but a
   * plan by stale digests would ignore copies and cached results.
   */
  private Future<Void> endQuiet(Selection selection, Reach reach) {
    List<PeerTracker> quiet =
        lister.trackers().stream().filter(peer -> !peer.quiet().isEmpty()).toList();
    return !quiet.isEmpty() && mayContribute(quiet, selection)
        ? barrier.await(reach.deadlineNanos())
        : Future.succeededFuture();
  }

  /** False if a selection has only own networks and all peers are partners. */
  boolean mayInvolvePeers(Selection selection) {
    return mayContribute(lister.trackers(), selection);
  }

  private boolean mayContribute(List<PeerTracker> peers, Selection selection) {
    Selection stored = local.canonical(selection);
    return peers.stream().anyMatch(peer -> peer.mayContribute(stored));
  }

  Future<AnswerStream> execute(
      NodeApi from, Query query, Order order, Reach reach, Consumer<FanOutPlan> observer) {
    return plan(from, query, order, reach, observer)
        .compose(read -> read.begin().onComplete(begun -> read.close()));
  }

  /** Plans a client's query. Its client cannot cancel it, because others may share the result. */
  Future<PreparedRead> prepare(
      NodeApi from, Query query, Order order, Reach reach, Consumer<FanOutPlan> observer) {
    return plan(from, query, order, reach.cancelledBy(action -> {}), observer);
  }

  private Future<PreparedRead> plan(
      NodeApi from, Query query, Order order, Reach reach, Consumer<FanOutPlan> observer) {
    Forwarder.OwnFilter filter = publisher::filter;
    Supplier<Future<PreparedRead>> replan =
        () ->
            planned(
                newRequest(from, query, order, reach),
                request -> forwarder.replan(request, filter, observer));
    return endQuiet(query.selection(), reach)
        .compose(fresh ->
            planned(
                newRequest(from, query, order, reach),
                request -> forwarder.prepare(request, filter, observer)))
        .compose(read ->
            mayInvolvePeers(query.selection())
                ? confirmed.of(read, reach.deadlineNanos(), replan)
                : Future.succeededFuture(read));
  }

  /** Digests that follow an owner's rename would rule out the former name without a word. */
  private Future<PreparedRead> planned(
      Request request, Function<Request, Future<PreparedRead>> planner) {
    Future<PreparedRead> read = planner.apply(request);
    return read.map(
            prepared -> {
              lister.policies().requireFollowed(request.query().selection().namedNetworks());
              return prepared;
            })
        .onFailure(e -> read.onSuccess(PreparedRead::close));
  }

  private Request newRequest(NodeApi from, Query query, Order order, Reach reach) {
    Ticket ticket =
        Ticket.issue(
            RequestIds.random(),
            lister.settings().cluster(),
            lister.settings().hops(),
            reach.anonymous());

    return new Request(
        from,
        canonical(from, query),
        order,
        reach.scope(),
        ticket,
        lister.settings().patience(),
        reach);
  }

  /** Resolves network aliases to the stored names, which filters and peers use. */
  private static Query canonical(NodeApi from, Query query) {
    return query.of(from.canonical(query.selection()), query.limit()).hinting(query.hint());
  }

  /** A view of the local objects that falls back to other clusters. */
  ObjectApi objects(ObjectApi own, Reach reach) {
    return new FederatedObjects(
        own,
        locator,
        () -> confirmDigests(reach.deadlineNanos()).map(passed -> locator.newRequester(reach)));
  }

  @Override
  public boolean hasWarnings(Selection rows, Reach reach) {
    return warnings.of(rows, reach, warnings.state()).needRows();
  }
}
