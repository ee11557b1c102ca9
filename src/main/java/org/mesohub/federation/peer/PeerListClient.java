package org.mesohub.federation.peer;

import com.google.protobuf.Message;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.grpc.common.ServiceMethod;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Listed;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.api.routing.Ticket;

/**
 * Sends peers requests whose responses are a few messages long. Any error becomes the peer's
 * outcome, never a failure.
 *
 * @param cluster the name of this cluster
 * @param clients the peers' clients, by cluster name
 */
public record PeerListClient(Vertx vertx, String cluster, Map<String, PeerClient> clients) {

  /** The client of a peer; null if it is no longer a peer. */
  public @Nullable PeerClient client(PeerTracker tracker) {
    return clients.get(tracker.cluster());
  }

  /**
   * Sends a request to one peer. If its circuit is open, probes it in the background instead.
   *
   * @param onStart receives the call, so that the caller can cancel it
   * @param decode decodes all messages into items and outcomes; throws if they are invalid
   */
  public <T, Q extends Message, R extends Message> Future<Listed<T>> request(
      PeerTracker tracker,
      LinkNames names,
      ServiceMethod<R, Q> method,
      Q message,
      WaitBudget budget,
      Consumer<ListCall<?, R>> onStart,
      Function<List<R>, Listed<T>> decode) {
    PeerClient client = client(tracker);
    if (client == null) {
      return failedOutcome(tracker, State.REFUSED, "it is no longer a peer");
    }
    Q request = LinkMessages.toRemote(tracker, names, message);
    if (request == null) {
      return Future.succeededFuture(decode.apply(List.of()));
    }

    if (tracker.breaker().isOpen()) {
      PeerProbe.probeIfDue(vertx, cluster, tracker, client);
      return failedOutcome(
          tracker, State.UNREACHABLE, "it has not responded recently: " + tracker.lastError());
    }
    if (!tracker.tryAcquireQuery()) {
      tracker.tripIfHung();
      return failedOutcome(
          tracker, State.REFUSED, "the limit of concurrent queries to it is reached");
    }
    boolean counted =
        !(message instanceof org.mesohub.proto.v1.RelayedList relayed
            && relayed.getTicket().getAskedList().contains(Ticket.BACKGROUND));
    if (counted) {
      tracker.countQuery();
    }
    tracker.beginWait();
    var call = new ListCall<Q, R>();
    onStart.accept(call);
    return budget
        .await(
            call.send(client, method, request, budget.millisUntilDeadline()),
            "its response has not arrived")
        .map(all -> all.stream().map(one -> LinkMessages.toLocal(tracker, names, one)).toList())
        .map(decode)
        .map(list -> {
          tracker.onResponse();
          tracker.breaker().succeeded();
          if (counted) {
            tracker.endQuery(list.items().size(), true);
          } else {
            tracker.releaseQuery();
          }
          return list;
        })
        .recover(e -> {
          call.close();
          PeerFailure failure = PeerClient.failure(e);
          if (failure.isPeerFault()) {
            tracker.breaker().failed(System.nanoTime());
          } else {
            tracker.breaker().released();
            if (failure.state() == State.TIMEOUT) {
              tracker.tripIfHung();
            }
          }
          if (counted) {
            tracker.endQuery(0, failure.state() == State.DUPLICATE);
          } else {
            tracker.releaseQuery();
          }
          return failedOutcome(tracker, failure.state(), String.valueOf(failure.getMessage()));
        })
        .andThen(done -> tracker.endWait());
  }

  private static <T> Future<Listed<T>> failedOutcome(
      PeerTracker tracker, State state, String reason) {
    return Future.succeededFuture(
        new Listed<>(List.of(), List.of(new PeerOutcome(tracker.cluster(), state, 0, reason))));
  }
}
