package org.mesohub.federation.peer;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.api.RelayedQuery;
import org.mesohub.api.routing.Ticket;
import org.mesohub.federation.FederationSettings.Dial;
import org.mesohub.federation.FederationSettings.Endpoint;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.contract.CommunicationServiceGrpcClient;
import org.mesohub.proto.contract.PingRequest;
import org.mesohub.proto.contract.Request;
import org.mesohub.proto.contract.Response;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

/**
 * Probes a peer whose circuit breaker is open, so that no client has to wait for the trial call.
 * The probe queries an instant before any observations.
 */
public final class PeerProbe {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private static final Selection EMPTY_SELECTION =
      Selection.ALL.withRange(
          new TimeRange(TimeRange.ALL.fromMicros(), TimeRange.ALL.fromMicros() + 1));

  private PeerProbe() {}

  /** Probes a peer if its circuit is open, its backoff has elapsed and no probe is in flight. */
  public static void probeIfDue(
      Vertx vertx, String cluster, PeerTracker tracker, PeerClient client) {
    if (!tracker.breaker().tryProbe(System.nanoTime())) {
      return;
    }
    Endpoint endpoint = client.endpoint();
    var budget = new WaitBudget(vertx, TIMEOUT, Long.MAX_VALUE);
    Future<?> response =
        tracker.peer().dial() == Dial.CONTRACT
            ? budget.await(ping(client, cluster), "it has not responded to a ping")
            : query(client, cluster, budget);
    response.onComplete(
        ignored -> tracker.breaker().succeeded(),
        e -> {
          State state = PeerClient.failure(e).state();
          if (state == State.REFUSED) {
            tracker.breaker().succeeded(); // a rejection also proves that the peer is up
            return;
          }
          if (state == State.TIMEOUT) {
            client.abandon(endpoint);
          }
          tracker.breaker().failed(System.nanoTime());
        });
  }

  private static Future<Void> query(PeerClient client, String cluster, WaitBudget budget) {
    var query =
        new RelayedQuery(
            Ticket.issue(RequestIds.random(), cluster, 0),
            Query.of(EMPTY_SELECTION).stamp(),
            false,
            List.of(),
            TIMEOUT.toMillis(),
            true);
    var call = new AtomicReference<@Nullable GrpcClientRequest<?, ?>>();
    return budget
        .await(
            client
                .open(FederationServiceGrpcClient.Query)
                .compose(opened -> {
                  call.set(opened);
                  opened.end(FederationCodec.write(query));
                  return opened.response();
                })
                .compose(PeerProbe::end),
            "it has not responded to a probe query")
        .onFailure(e -> {
          GrpcClientRequest<?, ?> opened = call.get();
          if (opened != null) {
            opened.cancel();
          }
        });
  }

  private static Future<Void> end(GrpcClientResponse<?, QueryResponse> response) {
    response.messageHandler(message -> {});
    return response
        .end()
        .transform((ended, e) -> {
          PeerFailure failure =
              e == null || response.status() != null
                  ? PeerClient.failure(response)
                  : PeerClient.failure(e);
          return failure == null ? Future.succeededFuture() : Future.failedFuture(failure);
        });
  }

  /** Pings a peer over the 2018 contract, with {@code cluster} as the sender. */
  public static Future<Response> ping(PeerClient client, String cluster) {
    return client
        .<Request, Response>open(CommunicationServiceGrpcClient.ping)
        .compose(request ->
            request.send(
                Request.newBuilder()
                    .setFromSender(cluster)
                    .setPing(PingRequest.newBuilder().setMsg(cluster))
                    .build()))
        .compose(response -> response.last());
  }
}
