package org.mesohub.federation.query;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.Reach;
import org.mesohub.api.RelayedList;
import org.mesohub.api.Validator;
import org.mesohub.api.routing.Share;
import org.mesohub.api.routing.Ticket;
import org.mesohub.federation.peer.LinkMessages;
import org.mesohub.federation.peer.ListCall;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.query.FanOut.Request;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.storage.catalog.EditBatch;
import org.mesohub.storage.catalog.Edits;

/** Requests the tags of peers for a {@link Validator}, and remembers the last ones. Thread-safe. */
final class PeerTags {
  /** A peer that does not respond is queried next, so this adds to its timeout. */
  private static final long TIMEOUT_NANOS_MAX = 1_000_000_000;

  private static final int TAG_LENGTH_MAX = 128;

  private final Vertx vertx;
  private final RoutePlanner planner;
  private final Function<String, PeerTracker> peers;
  private final Function<String, PeerClient> clients;

  /** By peer and origin, which is this cluster or its anonymous readers. */
  private final Map<List<String>, Known> known = new ConcurrentHashMap<>();

  /**
   * @param heard what the digest stream had reported before the tag was requested
   * @param tag empty if the peer's release has none
   */
  private record Known(List<?> heard, String tag) {}

  PeerTags(
      Vertx vertx,
      RoutePlanner planner,
      Function<String, PeerTracker> peers,
      Function<String, PeerClient> clients) {
    this.vertx = vertx;
    this.planner = planner;
    this.peers = peers;
    this.clients = clients;
  }

  /** The validator of a read that follows a plan. */
  final class Read implements Validator {
    private final Request request;
    private final FanOutPlan plan;
    private final String local;
    private final Edits edits = planner.commits().now().edits();
    private final Map<String, Future<String>> confirmed = new HashMap<>();
    private volatile Supplier<List<PeerOutcome>> outcomes = List::of;
    private volatile boolean discarded;

    /**
     * @param local identifies the local rows, unless the read's name does
     */
    Read(Request request, FanOutPlan plan, String local) {
      this.request = request;
      this.plan = plan;
      this.local = local;
    }

    /** Registers the outcomes of the read, once it has begun. */
    void follow(Supplier<List<PeerOutcome>> current) {
      outcomes = current;
    }

    @Override
    public void observe(List<PeerOutcome> ofResult) {
      outcomes = () -> ofResult;
    }

    @Override
    public Future<String> tag(boolean confirm) {
      // An edit that was committed after planning would be in the tag, but not in the result.
      if (!edits.isIndexed() || !edits.ledger().equals(plan.edits().local())) {
        return Future.succeededFuture("");
      }
      var tags = new ArrayList<>(List.of(Future.succeededFuture(localTag())));
      plan.shares().forEach(share -> tags.add(tag(share, confirm)));
      return Validator.join(tags).otherwise("");
    }

    /** The name of a version read covers neither the merge's conditions nor all edits. */
    private String localTag() {
      List<EditBatch> batches = edits.batches();
      Object lastEdit = batches.isEmpty() ? "" : batches.getLast().stamp();
      // In the text of a query, the one value "a, b" looks like two.
      List<Integer> valueLengths =
          request.query().selection().where().stream()
              .flatMap(condition -> condition.values().stream())
              .map(String::length)
              .toList();
      return List.of(
              local,
              request.query(),
              valueLengths,
              edits.commit(),
              lastEdit,
              new TreeSet<>(plan.owned()))
          .toString();
    }

    private Future<String> tag(Share share, boolean confirm) {
      PeerTracker peer = peers.apply(share.peer());
      if (share.networksByDay() == null
          || peer.isDown()
          || peer.isLegacy()
          || plan.shares().size() > request.ticket().fanOutMax()) {
        return Future.succeededFuture("");
      }
      Known last = known.get(key(peer));
      // A hub's tag depends on the selection.
      return !confirm
              && last != null
              && last.heard.equals(heard(peer))
              && (last.tag.isEmpty() || peer.view().behind().isEmpty())
          ? Future.succeededFuture(last.tag)
          : confirmed.computeIfAbsent(share.peer(), absent -> call(peer));
    }

    private List<String> key(PeerTracker peer) {
      return List.of(peer.cluster(), request.ticket().origin());
    }

    private Future<String> call(PeerTracker peer) {
      String cluster = planner.settings().cluster();
      Ticket ticket =
          request.ticket().passedOn(cluster, plan.shares().stream().map(Share::peer).toList());
      var message =
          LinkMessages.toRemote(
              peer,
              peer.names(ticket.routes()),
              FederationCodec.write(
                  new RelayedList(
                      ticket, request.query().selection(), request.timeout().toMillis())));
      if (message == null) {
        return Future.succeededFuture("");
      }
      List<?> heard = heard(peer);
      return ListCall.unary(
              vertx,
              clients.apply(peer.cluster()),
              FederationServiceGrpcClient.Validate,
              message,
              timeout())
          .map(state -> state.getTag().length() > TAG_LENGTH_MAX ? "" : state.getTag())
          .andThen(tag -> {
            if (tag.succeeded() && request.ticket().caller().equals(cluster)) {
              known.put(key(peer), new Known(heard, tag.result()));
            }
          });
    }

    /** Leaves three quarters of the time to the query. */
    private Duration timeout() {
      long deadline = request.reach().deadlineNanos();
      long left = deadline == Reach.NO_DEADLINE ? Long.MAX_VALUE : deadline - System.nanoTime();
      return Duration.ofNanos(
          Math.min(TIMEOUT_NANOS_MAX, Math.min(left, request.timeout().toNanos()) / 4));
    }

    @Override
    public boolean isStorable() {
      List<PeerOutcome> all = outcomes.get();
      return !discarded
          && all.stream()
              .allMatch(one -> one.state() == PeerOutcome.State.OK && one.text().isEmpty())
          && plan.shares().stream()
              .allMatch(share -> all.stream().anyMatch(one -> one.cluster().equals(share.peer())));
    }

    @Override
    public void discard() {
      discarded = true;
    }
  }

  private static List<?> heard(PeerTracker peer) {
    return List.of(
        peer.view().version(), peer.connects(), peer.announced(), peer.view().behind().size());
  }
}
