package org.mesohub.federation.objects;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Listed;
import org.mesohub.api.ObjectApi.Filter;
import org.mesohub.api.ObjectApi.Item;
import org.mesohub.api.ObjectApi.Listing;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.api.Reach;
import org.mesohub.api.RelayedObject;
import org.mesohub.api.RelayedObjects;
import org.mesohub.api.routing.PeerView;
import org.mesohub.api.routing.Ticket;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.FederationSettings.Dial;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.federation.peer.PeerListClient;
import org.mesohub.federation.peer.PeerStream;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.RequestIds;
import org.mesohub.federation.peer.WaitBudget;
import org.mesohub.federation.query.Forwarder;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.ObjectCodec;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.ObjectPart;
import org.mesohub.storage.segment.ChunkId;

/**
 * Locates objects in other clusters. Ids are in no Bloom filter, so a lookup goes in parallel to
 * every peer that may hold objects at all; the version stored last wins, and its blocks come from
 * any peer that has it. A list request goes to those that may hold some of its days.
 */
public record ObjectLocator(
    Vertx vertx,
    FederationSettings settings,
    WorkerExecutor workers,
    List<PeerTracker> trackers,
    PeerListClient lists) {
  /**
   * The routing header and time limits of an object request.
   *
   * @param timeout the timeout for each message from a peer
   * @param deadlineNanos the client's deadline; Long.MAX_VALUE for none
   */
  public record Requester(Ticket ticket, Duration timeout, long deadlineNanos) {}

  /** A peer that can supply an object, from its own store or a downstream cluster. */
  record Holder(PeerTracker tracker, Item object) {}

  /**
   * @param holders the peers with the winning content; empty if the object was not found
   * @param peers the outcome of each queried cluster
   */
  record Found(List<Holder> holders, List<PeerOutcome> peers) {
    /** The error for a failed lookup: UNAVAILABLE if a peer was not checked, else NOT_FOUND. */
    ApiException missing(String id) {
      List<String> failures =
          peers.stream()
              .filter(PeerOutcome::isIncomplete)
              .map(peer -> peer.cluster() + " " + peer.state() + ": " + peer.text())
              .toList();
      return failures.isEmpty()
          ? new ApiException(Reason.NOT_FOUND, "there is no object " + id)
          : ApiException.unavailable(
              "object %s was not found in this cluster, and some peers could not be checked: %s"
                  .formatted(id, String.join("; ", failures)));
    }
  }

  /** Creates the context, with a new request id, for a request from a client of this cluster. */
  public Requester newRequester(Reach reach) {
    return new Requester(
        Ticket.issue(RequestIds.random(), settings.cluster(), settings.hops(), reach.anonymous()),
        settings.patience(),
        reach.deadlineNanos());
  }

  /** The peers that may hold objects in a time range, and that the routing header permits. */
  private List<PeerTracker> candidates(Ticket ticket, TimeRange range) {
    if (range.isEmpty()) {
      return List.of();
    }
    List<PeerTracker> eligible =
        trackers.stream()
            .filter(
                tracker -> tracker.peer().dial() != Dial.CONTRACT) // legacy peers list no objects
            .filter(tracker -> ticket.mayAsk(tracker.cluster()))
            .toList();
    List<PeerView> views = Forwarder.views(eligible, ticket);
    var candidates = new ArrayList<PeerTracker>();
    for (int i = 0; i < eligible.size(); i++) {
      if (views
          .get(i)
          .mayHoldObjects(
              range.firstDay().epochDay(), range.lastDay().epochDay(), System.nanoTime())) {
        candidates.add(eligible.get(i));
      } else {
        eligible.get(i).countSkipped();
      }
    }
    return candidates;
  }

  /** Removes the candidates beyond the hop or call limit, and returns their outcomes. */
  private static List<PeerOutcome> removeOverLimit(Ticket ticket, List<PeerTracker> candidates) {
    var refused = new ArrayList<PeerOutcome>();
    while (candidates.size() > ticket.fanOutMax()) {
      refused.add(
          new PeerOutcome(
              candidates.removeLast().cluster(),
              State.REFUSED,
              0,
              "the fan-out limit for one request was reached"));
    }
    return refused;
  }

  /** The routing header for peers that are queried in parallel. */
  private Ticket forwardedTicket(Ticket ticket, List<PeerTracker> queried) {
    List<String> called =
        queried.stream()
            .filter(tracker -> !tracker.breaker().isOpen())
            .map(PeerTracker::cluster)
            .toList();
    return called.isEmpty() ? ticket : ticket.passedOn(settings.cluster(), called);
  }

  WaitBudget newBudget(Requester requester) {
    return new WaitBudget(vertx, requester.timeout(), requester.deadlineNanos());
  }

  /**
   * Looks for an object. Never fails.
   *
   * @param hash the required tree hash; null for the version that was stored last
   */
  Future<Found> find(Requester requester, String id, @Nullable ChunkId hash) {
    List<PeerTracker> candidates = candidates(requester.ticket(), TimeRange.ALL);
    List<PeerOutcome> refused = removeOverLimit(requester.ticket(), candidates);
    Ticket ticket = forwardedTicket(requester.ticket(), candidates);
    var request =
        ObjectCodec.write(
            new RelayedObject(ticket, id, hash, 0, 0, requester.timeout().toMillis()));
    List<Future<Listed<Holder>>> lookups =
        candidates.stream()
            .map(tracker ->
                lists.<Holder, org.mesohub.proto.v1.RelayedObject, ObjectPart>request(
                    tracker,
                    tracker.names(),
                    FederationServiceGrpcClient.Object,
                    request,
                    newBudget(requester),
                    call -> {},
                    parts -> holders(tracker, id, hash, parts)))
            .toList();
    return (lookups.isEmpty() ? Future.succeededFuture() : Future.join(lookups))
        .map(all -> found(lookups.stream().map(Future::result).toList(), refused));
  }

  private static Listed<Holder> holders(
      PeerTracker tracker, String id, @Nullable ChunkId hash, List<ObjectPart> parts) {
    var holders = new ArrayList<Holder>();
    var peers = new ArrayList<PeerOutcome>();
    for (ObjectPart part : parts) {
      peers.addAll(FederationCodec.outcomes(part.getPeersList()));
      if (part.hasObject()) {
        Item object = ObjectCodec.read(tracker.cluster(), part.getObject());
        if (!holders.isEmpty()
            || !object.id().equals(id)
            || (hash != null && !hash.equals(object.hash()))) {
          throw ApiException.invalid("object " + object.id() + " was not requested");
        }
        holders.add(new Holder(tracker, object));
      }
    }
    peers.add(0, new PeerOutcome(tracker.cluster(), State.OK, holders.size(), ""));
    return new Listed<>(holders, peers);
  }

  private static Found found(List<Listed<Holder>> responses, List<PeerOutcome> refused) {
    List<Holder> all =
        responses.stream()
            .flatMap(response -> response.items().stream())
            .sorted(Comparator.comparing(Holder::object, MergedObjects.LAST_STORED_FIRST))
            .toList();
    return new Found(
        all.stream()
            .filter(holder -> holder.object().hash().equals(all.get(0).object().hash()))
            .toList(),
        Stream.concat(
                responses.stream().flatMap(response -> response.peers().stream()), refused.stream())
            .toList());
  }

  /** Blocks {@code [first, end)} of an object that was found. */
  PeerBlocks blocks(Requester requester, List<Holder> holders, long first, long end) {
    return new PeerBlocks(this, requester, holders, first, end);
  }

  /** Opens a holder's stream of the blocks {@code [first, end)}. */
  PeerStream<org.mesohub.proto.v1.RelayedObject, ObjectPart> open(
      Requester requester, Holder holder, long first, long end) {
    PeerClient client = lists.client(holder.tracker());
    if (client == null) {
      throw new PeerFailure(State.REFUSED, "it is no longer a peer");
    }
    Ticket ticket =
        requester
            .ticket()
            .renamed(RequestIds.random())
            .passedOn(settings.cluster(), List.of(holder.tracker().cluster()));
    var request =
        new RelayedObject(
            ticket,
            holder.object().id(),
            holder.object().hash(),
            first,
            end,
            requester.timeout().toMillis());
    return new PeerStream<>(
        client,
        FederationServiceGrpcClient.Object,
        ObjectCodec.write(request),
        newBudget(requester));
  }

  /** Merges the local listing with those of the peers that may hold matching objects. */
  Listing list(Requester requester, Filter filter, Listing local) {
    TimeRange range = filter.range() == null ? TimeRange.ALL : filter.range();
    List<PeerTracker> candidates = candidates(requester.ticket(), range);
    if (candidates.isEmpty()) {
      return local;
    }
    List<PeerOutcome> refused = removeOverLimit(requester.ticket(), candidates);
    Ticket ticket = forwardedTicket(requester.ticket(), candidates);
    var request =
        ObjectCodec.write(new RelayedObjects(ticket, filter, requester.timeout().toMillis()));
    return new MergedObjects(
        filter,
        local,
        refused,
        candidates.stream()
            .map(tracker -> new PeerObjects(this, requester, tracker, request, filter))
            .toList());
  }
}
