package org.mesohub.federation.sync;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.common.ServiceMethod;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.federation.FederationSettings.Endpoint;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerFailure;

/**
 * A blocking stream of rows pulled from another cluster, with back-pressure. Fails with {@code
 * PeerFailure}.
 */
final class PullStream<Q, R> implements AutoCloseable {
  /** Number of messages to prefetch, each of at most 4 MiB. */
  private static final int READ_AHEAD = 2;

  /** Timeout for the next message; long, because a large day may have few matching rows. */
  private static final long WAIT_MS = 60_000;

  /** A message, a failure, or the end of the stream if both are null. */
  private record Event<R>(@Nullable R message, @Nullable PeerFailure failure) {}

  private final Context context;
  private final PeerClient client;
  private final Endpoint endpoint;
  private final LinkedBlockingQueue<Event<R>> events = new LinkedBlockingQueue<>();
  private @Nullable GrpcClientRequest<Q, R> request;
  private @Nullable GrpcClientResponse<Q, R> response;
  private boolean closed;

  PullStream(Vertx vertx, PeerClient client, ServiceMethod<R, Q> method, Q pullRequest) {
    this.client = client;
    this.endpoint = client.endpoint();
    this.context = vertx.getOrCreateContext();
    context.runOnContext(v ->
        client
            .<Q, R>open(method)
            .onSuccess(opened -> send(opened, pullRequest))
            .onFailure(this::failed));
  }

  private void send(GrpcClientRequest<Q, R> opened, Q pullRequest) {
    if (closed) {
      opened.cancel();
      return;
    }
    request = opened;
    opened.response().onSuccess(this::listen).onFailure(this::failed);
    opened.end(pullRequest);
  }

  private void listen(GrpcClientResponse<Q, R> stream) {
    response = stream;
    stream.pause();
    stream.handler(message -> events.add(new Event<>(message, null)));
    PeerClient.onEnd(stream, () -> events.add(new Event<>(null, null)), this::failed);
    stream.fetch(READ_AHEAD);
  }

  private void failed(Throwable e) {
    events.add(new Event<>(null, PeerClient.failure(e)));
  }

  /** The next message; null at the end. */
  @Nullable R next() throws InterruptedException {
    Event<R> event = events.poll(WAIT_MS, TimeUnit.MILLISECONDS);
    if (event == null) {
      client.abandon(endpoint);
      throw new PeerFailure(State.TIMEOUT, "no data received for " + WAIT_MS + " ms");
    }
    if (event.failure != null) {
      throw event.failure;
    }
    if (event.message != null) {
      context.runOnContext(v -> {
        if (response != null) {
          response.fetch(1);
        }
      });
    }
    return event.message;
  }

  @Override
  public void close() {
    context.runOnContext(v -> {
      closed = true;
      if (request != null) {
        request.cancel();
      }
    });
  }
}
