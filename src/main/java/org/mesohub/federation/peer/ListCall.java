package org.mesohub.federation.peer;

import com.google.protobuf.Message;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.common.ServiceMethod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.proto.v1.StationsResponse;
import org.mesohub.storage.scan.StoredStations;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPool;

/**
 * A server-streaming call to a peer whose response is small enough to be buffered in full. Confined
 * to the calling context. Fails with {@code PeerFailure}.
 */
public final class ListCall<Q, R extends Message> {
  /** Maximum size of a buffered response: about 250,000 stations. */
  private static final long BYTES_MAX = 64L << 20;

  /** Heap bytes of a decoded message per serialized byte. */
  private static final int EXPANSION = 5;

  private final Promise<List<R>> result = Promise.promise();
  private final List<R> messages = new ArrayList<>();
  private final HeapPool.Reservation heap = HeapPool.PROCESS.reservation();
  private @Nullable GrpcClientRequest<Q, R> request;
  private boolean closed;
  private long bytes;
  private long stations;

  /**
   * Sends the request; may be called only once.
   *
   * @param timeoutMillis the call's timeout; {@link WaitBudget#NO_DEADLINE} for none
   */
  Future<List<R>> send(
      PeerClient client, ServiceMethod<R, Q> method, Q message, long timeoutMillis) {
    client
        .<Q, R>open(method)
        .compose(opened -> {
          request = opened;
          if (closed) {
            opened.cancel();
            return Future.failedFuture(new PeerFailure(State.TIMEOUT, "the request was cancelled"));
          }
          if (timeoutMillis != WaitBudget.NO_DEADLINE) {
            opened.timeout(timeoutMillis, TimeUnit.MILLISECONDS);
          }
          Future<GrpcClientResponse<Q, R>> begun = opened.response().map(this::listen);
          opened.end(message);
          return begun;
        })
        .onFailure(e -> result.tryFail(PeerClient.failure(e)));
    return result.future().andThen(ended -> heap.close());
  }

  private GrpcClientResponse<Q, R> listen(GrpcClientResponse<Q, R> response) {
    response.handler(this::onMessage);
    PeerClient.settle(response, result, messages);
    return response;
  }

  private void onMessage(R message) {
    if (closed) {
      return;
    }
    bytes += message.getSerializedSize();
    stations += message instanceof StationsResponse list ? list.getStationsCount() : 0;
    long heapBytes = EXPANSION * bytes + StoredStations.STATION_BYTES * stations;
    if (stations > 0 && heapBytes > HeapPlan.STATIONS.bytes()) {
      close(
          new PeerFailure(
              State.REFUSED, HeapPlan.STATIONS.exceededBy("its list", "name smaller networks")));
    } else if (bytes > BYTES_MAX) {
      close(new PeerFailure(State.REFUSED, "its list exceeds the size limit"));
    } else if (!heap.growTo(heapBytes)) {
      close(
          new PeerFailure(
              State.REFUSED,
              HeapPlan.POOL.exceededBy(
                  "its list and the work in progress", "try again, name smaller networks")));
    } else {
      messages.add(message);
    }
  }

  /**
   * Fails the call early unless the peer gives a sign of life within {@link
   * PeerTracker#SILENCE_MAX}. A peer also seems hung after a pause of this node, and then needs its
   * usual time to respond.
   */
  public void failUnlessHeard(Vertx vertx, PeerTracker peer) {
    long sentNanos = System.nanoTime();
    long timer =
        vertx.setTimer(
            PeerTracker.SILENCE_MAX.toMillis(),
            id -> {
              if (peer.isSilentSince(sentNanos)) {
                close(new PeerFailure(State.TIMEOUT, "it has not responded", true));
              }
            });
    result.future().onComplete(ended -> vertx.cancelTimer(timer));
  }

  /** Cancels the call; has no effect once it has ended. */
  public void close() {
    close(new PeerFailure(State.TIMEOUT, "the request was cancelled"));
  }

  private void close(PeerFailure cause) {
    if (result.future().isComplete()) {
      return;
    }
    closed = true;
    messages.clear();
    result.tryFail(cause); // first, because cancelling reports a failure of its own
    GrpcClientRequest<Q, R> opened = request;
    if (opened != null) {
      opened.cancel();
    }
  }

  /** A call with one response message, cancelled after a timeout. */
  public static <Q, R extends Message> Future<R> unary(
      Vertx vertx, PeerClient client, ServiceMethod<R, Q> method, Q message, Duration timeout) {
    var call = new ListCall<Q, R>();
    return new WaitBudget(vertx, timeout, WaitBudget.NO_DEADLINE)
        .await(call.send(client, method, message, WaitBudget.NO_DEADLINE), "it has not responded")
        .onFailure(e -> call.close())
        .map(messages -> {
          if (messages.isEmpty()) {
            throw new PeerFailure(State.REFUSED, "its response is empty");
          }
          return messages.get(0);
        });
  }
}
