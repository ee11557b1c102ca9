package org.mesohub.federation.objects;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ObjectApi.Filter;
import org.mesohub.api.ObjectApi.Item;
import org.mesohub.api.ObjectApi.Listing;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.federation.objects.ObjectLocator.Requester;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.federation.peer.PeerProbe;
import org.mesohub.federation.peer.PeerStream;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.ObjectCodec;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.ListObjectsResponse;
import org.mesohub.proto.v1.RelayedObjects;

/**
 * Streams the object list of another cluster. Any error ends the list and becomes the peer's
 * outcome. Confined to one context.
 */
final class PeerObjects implements Listing {
  private final PeerTracker tracker;
  private final Filter filter;
  private final ObjectLocator peers;
  private final Requester requester;
  private final List<PeerOutcome> downstream = new ArrayList<>();
  private @Nullable PeerStream<RelayedObjects, ListObjectsResponse> stream;
  private @Nullable PeerFailure failure;
  private @Nullable Item last;
  private long returned;
  private boolean ended;

  /** Sends the request immediately. */
  PeerObjects(
      ObjectLocator peers,
      Requester requester,
      PeerTracker tracker,
      RelayedObjects request,
      Filter filter) {
    this.peers = peers;
    this.requester = requester;
    this.tracker = tracker;
    this.filter = filter;
    PeerClient client = peers.lists().client(tracker);
    if (client == null) {
      failure = new PeerFailure(State.REFUSED, "it is no longer a peer");
    } else if (tracker.breaker().isOpen()) {
      PeerProbe.probeIfDue(peers.vertx(), peers.settings().cluster(), tracker, client);
      failure =
          new PeerFailure(
              State.UNREACHABLE, "it has not responded recently: " + tracker.lastError(), false);
    } else if (!tracker.tryAcquireStream()) {
      failure =
          new PeerFailure(State.REFUSED, "the limit of concurrent downloads from it is reached");
    } else {
      tracker.countQuery();
      stream =
          new PeerStream<>(
              client, FederationServiceGrpcClient.Objects, request, peers.newBudget(requester));
    }
  }

  @Override
  public Future<@Nullable List<Item>> next() {
    PeerStream<RelayedObjects, ListObjectsResponse> source = stream;
    if (source == null || ended) {
      return Future.succeededFuture(null);
    }
    return peers
        .newBudget(requester)
        .await(source.next(), "the next objects have not arrived")
        .<@Nullable List<Item>>map(message -> {
          if (message == null) {
            tracker.breaker().succeeded();
            ended = true;
            return null;
          }
          if (!downstream.isEmpty()) {
            throw new PeerFailure(State.REFUSED, "its list continues after the end marker");
          }
          downstream.addAll(FederationCodec.outcomes(message.getPeersList()));
          return items(message);
        })
        .recover(e -> {
          PeerFailure cause = PeerClient.failure(e);
          failure = cause;
          if (cause.isPeerFault() && stream != null) { // null after a local cancellation
            tracker.breaker().failed(System.nanoTime());
          }
          ended = true;
          return Future.succeededFuture(null);
        });
  }

  /** Decodes the objects that match the filter; throws if they are not in ascending order. */
  private List<Item> items(ListObjectsResponse message) {
    var items = new ArrayList<Item>();
    for (var info : message.getObjectsList()) {
      Item item = ObjectCodec.read(tracker.cluster(), info);
      if (last != null && MergedObjects.order(filter).compare(last, item) >= 0) {
        throw new PeerFailure(State.REFUSED, "its objects are not in order");
      }
      last = item;
      if (filter.lets(item.id(), item.timeMicros(), item.mediaType())) {
        items.add(item);
      }
    }
    returned += items.size();
    return items;
  }

  @Override
  public List<PeerOutcome> peers() {
    PeerFailure cause = failure;
    State state = cause == null ? State.OK : returned > 0 ? State.PARTIAL : cause.state();
    var all = new ArrayList<PeerOutcome>();
    all.add(
        new PeerOutcome(
            tracker.cluster(),
            state,
            returned,
            cause == null ? "" : String.valueOf(cause.getMessage())));
    all.addAll(downstream);
    return all;
  }

  @Override
  public void close() {
    PeerStream<RelayedObjects, ListObjectsResponse> open = stream;
    if (open != null) {
      stream = null;
      open.close();
      tracker.releaseStream();
    }
  }
}
