package org.mesohub.forward.listing;

import com.google.protobuf.Message;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.api.Reach;
import org.mesohub.api.RelayedList;
import org.mesohub.forward.FederationSettings;
import org.mesohub.forward.FederationSettings.Dial;
import org.mesohub.forward.peer.InboundPeerGuard;
import org.mesohub.forward.peer.ListCall;
import org.mesohub.forward.peer.PeerListClient;
import org.mesohub.forward.peer.PeerOutcomes;
import org.mesohub.forward.peer.PeerTracker;
import org.mesohub.forward.peer.SharingPolicies;
import org.mesohub.forward.peer.WaitBudget;
import org.mesohub.forward.query.Forwarder;
import org.mesohub.forward.query.RoutePlanner;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.heap.HeapPool;
import org.mesohub.query.Selection;
import org.mesohub.query.StoredStations;
import org.mesohub.routing.PeerView;
import org.mesohub.routing.RequestId;
import org.mesohub.routing.Scope;
import org.mesohub.routing.Share;
import org.mesohub.routing.Ticket;
import org.mesohub.routing.Wanted;

/**
 * Scatter-gather for lists of stations and days. Peers are chosen as for row queries; each returns
 * all that it has, and the outcome for each is reported.
 */
public final class ListFanOut {
  private final Vertx vertx;
  private final FederationSettings settings;
  private final WorkerExecutor workers;
  private final InboundPeerGuard arrivals;
  private final RoutePlanner planner;
  private final SharingPolicies policies;
  private final List<PeerTracker> books;
  private final PeerListClient peers;

  public ListFanOut(
      Vertx vertx,
      FederationSettings settings,
      WorkerExecutor workers,
      InboundPeerGuard arrivals,
      RoutePlanner planner,
      SharingPolicies policies,
      List<PeerTracker> books,
      PeerListClient peers) {
    this.vertx = vertx;
    this.settings = settings;
    this.workers = workers;
    this.arrivals = arrivals;
    this.planner = planner;
    this.policies = policies;
    this.books = books;
    this.peers = peers;
  }

  /** Answers a client. */
  public <T, R extends Message> Future<Listed<T>> list(
      FederatedListing<T, R> listing, NodeApi local, Selection selection, Reach reach) {
    UUID random = UUID.randomUUID();
    var id = new RequestId(random.getMostSignificantBits(), random.getLeastSignificantBits());
    return together(
        listing,
        local,
        local.canonical(selection),
        Ticket.issue(id, settings.cluster(), settings.hops(), reach.anonymous()),
        settings.patience(),
        reach);
  }

  /** Whom a client would ask itself, and where. */
  public Future<List<PeerOutcome>> others(NodeApi local, Selection selection, Scope scope) {
    Future<List<PeerTracker>> wanted =
        scope == Scope.LOCAL
            ? Future.succeededFuture(List.of())
            : asked(local, local.canonical(selection), scope, books);
    return wanted.map(
        some ->
            some.stream()
                .map(
                    book ->
                        new PeerOutcome(
                            book.cluster(),
                            State.NOT_ASKED,
                            0,
                            book.peer().endpoints().isEmpty()
                                ? "it has no address: only this cluster can query it"
                                : "",
                            book.peer().endpoints().stream().map(Object::toString).toList()))
                .toList());
  }

  /**
   * Answers another cluster. Fails as TOKEN_CONFLICT when the same was asked before.
   *
   * @param caller who calls, as it has proved; null where nobody has to
   */
  public <T, R extends Message> Future<Listed<T>> answer(
      FederatedListing<T, R> listing,
      NodeApi local,
      RelayedList relayed,
      @Nullable String caller,
      Reach reach) {
    Ticket ticket = arrivals.admit(relayed.ticket(), caller);
    arrivals.visit(ticket, List.of(), reach.deadlineNanos());
    return together(
            listing,
            local,
            local.canonical(relayed.selection()),
            ticket,
            settings.patience(relayed.patienceMillis()),
            new Reach(
                settings.transit() ? Scope.ALL : Scope.LOCAL,
                reach.deadlineNanos(),
                reach.whenGone()))
        .map(
            all ->
                new Listed<>(
                    listing.without(all.items(), policies.now().denied(ticket.path())),
                    all.peers()));
  }

  private <T, R extends Message> Future<Listed<T>> together(
      FederatedListing<T, R> listing,
      NodeApi local,
      Selection selection,
      Ticket ticket,
      Duration patience,
      Reach reach) {
    Scope scope = reach.scope();
    List<PeerTracker> possible =
        scope == Scope.LOCAL
            ? List.of()
            : books.stream()
                .filter(book -> book.peer().dial() != Dial.CONTRACT) // it has no such lists
                .filter(book -> ticket.mayAsk(book.cluster()))
                .toList();
    if (possible.isEmpty() || ticket.fanOutMax() == 0) {
      return listing.here(local, selection).map(Listed::own);
    }
    return asked(local, selection, scope, possible)
        .compose(
            books -> {
              if (books.isEmpty()) {
                return listing.here(local, selection).map(Listed::own);
              }
              List<PeerTracker> some = books.subList(0, Math.min(books.size(), ticket.fanOutMax()));
              List<String> called =
                  some.stream()
                      .filter(book -> !book.breaker().isOpen())
                      .map(PeerTracker::cluster)
                      .toList();
              Ticket passed =
                  called.isEmpty() ? ticket : ticket.passedOn(settings.cluster(), called);
              var relayed = new RelayedList(passed, selection, patience.toMillis());
              Future<List<T>> own = listing.here(local, selection);
              List<ListCall<?, R>> calls = new ArrayList<>();
              reach.whenGone().accept(() -> List.copyOf(calls).forEach(ListCall::close));
              List<Future<Listed<T>>> others =
                  some.stream()
                      .map(
                          book ->
                              peers.ask(
                                  book,
                                  listing.method(),
                                  FederationCodec.write(relayed),
                                  new WaitBudget(vertx, patience, reach.deadlineNanos()),
                                  calls::add,
                                  messages -> listed(listing, book, messages)))
                      .toList();
              HeapPool.Reservation heap = charge(others);
              return Future.join(others)
                  .compose(all -> own)
                  .compose(
                      here ->
                          workers.executeBlocking(
                              () -> {
                                List<PeerOutcome> met =
                                    met(ticket, some, called, others, books.size() - some.size());
                                return new Listed<>(merged(listing, here, others), met);
                              },
                              false))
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

  /** What came of those that were asked, here or by others that can reach them. */
  private List<PeerOutcome> met(
      Ticket ticket,
      List<PeerTracker> asked,
      List<String> called,
      List<? extends Future<? extends Listed<?>>> answers,
      int left) {
    var own = new ArrayList<PeerOutcome>();
    var told = new ArrayList<PeerOutcome>();
    for (Future<? extends Listed<?>> answer : answers) {
      List<PeerOutcome> met = answer.result().peers();
      own.add(met.get(0));
      told.addAll(met.subList(1, met.size()));
    }
    if (left > 0) {
      own.add(
          new PeerOutcome(
              left + " more clusters",
              State.REFUSED,
              0,
              "the fan-out limit for one request was reached"));
    }
    return PeerOutcomes.of(
        own,
        asked.stream().map(PeerTracker::cluster).filter(peer -> !called.contains(peer)).toList(),
        told,
        ticket.caller().equals(settings.cluster()));
  }

  /** Those that may have rows which are wanted. */
  private Future<List<PeerTracker>> asked(
      NodeApi local, Selection selection, Scope scope, List<PeerTracker> possible) {
    Wanted wanted = Forwarder.wanted(selection, scope);
    List<PeerView> views = possible.stream().map(PeerTracker::view).toList();
    if (wanted == null || planner.isRuledOut(wanted, possible, views)) {
      return Future.succeededFuture(List.of());
    }
    return planner
        .plan(local, wanted, possible, views, commit -> null)
        .map(asking -> asking.shares().stream().map(Share::peer).toList())
        .map(names -> possible.stream().filter(book -> names.contains(book.cluster())).toList());
  }

  /** What came of the peer itself is told first. */
  private static <T, R extends Message> Listed<T> listed(
      FederatedListing<T, R> listing, PeerTracker book, List<R> messages) {
    var items = new ArrayList<T>();
    var outcomes = new ArrayList<PeerOutcome>();
    for (R message : messages) {
      items.addAll(listing.items(message));
      outcomes.addAll(listing.others(message));
    }
    outcomes.add(0, new PeerOutcome(book.cluster(), State.OK, items.size(), ""));
    return new Listed<>(items, outcomes);
  }

  private static <T, R extends Message> List<T> merged(
      FederatedListing<T, R> listing, List<T> here, List<Future<Listed<T>>> others) {
    var lists = new ArrayList<Collection<T>>();
    lists.add(here);
    others.forEach(other -> lists.add(other.result().items()));
    return listing.merge(lists);
  }
}
