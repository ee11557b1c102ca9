package org.mesohub.federation.peer;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.common.ServiceMethod;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A server-streaming call to a peer, read one message at a time with back-pressure. Confined to the
 * calling context. Fails with {@code PeerFailure}.
 */
public final class PeerStream<Q, R> {
  private final Deque<R> buffer = new ArrayDeque<>();
  private @Nullable GrpcClientRequest<Q, R> request;
  private @Nullable GrpcClientResponse<Q, R> response;
  private @Nullable Promise<@Nullable R> waiting;
  private @Nullable PeerFailure failure;
  private boolean ended;
  private boolean closed;

  /** Starts the call; its messages and any failure are returned by {@link #next}. */
  public PeerStream(PeerClient client, ServiceMethod<R, Q> method, Q message, WaitBudget budget) {
    long millis = budget.millisUntilDeadline();
    client
        .<Q, R>open(method)
        .onSuccess(opened -> {
          request = opened;
          if (closed) {
            opened.cancel();
            return;
          }
          if (millis != WaitBudget.NO_DEADLINE) {
            opened.timeout(millis, TimeUnit.MILLISECONDS);
          }
          opened.response().onSuccess(this::listen).onFailure(this::failed);
          opened.end(message);
        })
        .onFailure(this::failed);
  }

  private void listen(GrpcClientResponse<Q, R> stream) {
    response = stream;
    stream.pause();
    stream.handler(this::onMessage);
    PeerClient.onEnd(
        stream,
        () -> {
          ended = true;
          wakeReader();
        },
        this::failed);
    stream.fetch(1); // prefetch only one message, because they may be large
  }

  private void onMessage(R message) {
    buffer.add(message);
    wakeReader();
  }

  private void failed(Throwable e) {
    if (failure == null && !ended) {
      failure = PeerClient.failure(e);
      wakeReader();
    }
  }

  /** Completes a pending {@link #next} if a message, a failure or the end has arrived. */
  private void wakeReader() {
    Promise<@Nullable R> reader = waiting;
    if (reader != null && (!buffer.isEmpty() || failure != null || ended)) {
      waiting = null;
      next().onComplete(reader);
    }
  }

  /** The next message; null at the end. At most one in flight. */
  public Future<@Nullable R> next() {
    R message = buffer.poll();
    if (message != null) {
      GrpcClientResponse<Q, R> stream = response;
      if (stream != null) {
        stream.fetch(1);
      }
      return Future.succeededFuture(message);
    }
    if (failure != null) {
      return Future.failedFuture(failure);
    }
    if (ended) {
      return Future.succeededFuture(null);
    }
    Promise<@Nullable R> reader = Promise.promise();
    waiting = reader;
    return reader.future();
  }

  /** Cancels the call unless it has ended. Idempotent. */
  public void close() {
    GrpcClientRequest<Q, R> opened = request;
    if (!closed && opened != null && !ended) {
      opened.cancel();
    }
    closed = true;
    buffer.clear();
  }
}
