package org.mesohub.federation.peer;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.common.ServiceMethod;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.federation.FederationSettings.Endpoint;

/** Makes unary and client-streaming calls to another cluster, for threads that may block. */
public final class SingleResponseCalls {
  /** Timeout of a call; long, because a commit at the peer may queue behind others. */
  private static final long CALL_MS = 30_000;

  private final Vertx vertx;
  private final Context context;
  private final PeerClient client;

  public SingleResponseCalls(Vertx vertx, PeerClient client) {
    this.vertx = vertx;
    this.context = vertx.getOrCreateContext();
    this.client = client;
  }

  public <T> Future<T> onContext(Supplier<Future<T>> work) {
    Promise<T> done = Promise.promise();
    context.runOnContext(v -> work.get().onComplete(done));
    return done.future();
  }

  /** Begins a unary call; fails as {@link PeerFailure}. */
  public <Q, R> Future<R> begin(ServiceMethod<R, Q> method, Q message) {
    return begin(method, List.of(message));
  }

  /**
   * Begins a call; fails as {@link PeerFailure}.
   *
   * @param messages at least one
   */
  public <Q, R> Future<R> begin(ServiceMethod<R, Q> method, List<Q> messages) {
    Promise<R> result = Promise.promise();
    var opened = new AtomicReference<@Nullable GrpcClientRequest<Q, R>>();
    context.runOnContext(v -> {
      Endpoint endpoint = client.endpoint();
      long timer =
          vertx.setTimer(
              CALL_MS,
              timeoutId -> {
                GrpcClientRequest<Q, R> request = opened.get();
                if (result.tryFail(
                    new PeerFailure(
                        State.TIMEOUT, "it has not responded for " + CALL_MS + " ms"))) {
                  client.abandon(endpoint);
                  if (request != null) {
                    request.cancel();
                  }
                }
              });
      result.future().onComplete(done -> vertx.cancelTimer(timer));
      client
          .<Q, R>open(method)
          .onSuccess(request -> {
            opened.set(request);
            if (result.future().isComplete()) {
              request.cancel();
              return;
            }
            request.timeout(CALL_MS, TimeUnit.MILLISECONDS);
            request
                .response()
                .onSuccess(response -> listen(response, result))
                .onFailure(e -> result.tryFail(PeerClient.failure(e)));
            int last = messages.size() - 1;
            messages.subList(0, last).forEach(request::write);
            request.end(messages.get(last));
          })
          .onFailure(e -> result.tryFail(PeerClient.failure(e)));
    });
    return result.future();
  }

  private static <Q, R> void listen(GrpcClientResponse<Q, R> response, Promise<R> result) {
    var received = new AtomicReference<@Nullable R>();
    response.handler(received::set);
    PeerClient.onEnd(
        response,
        () -> {
          R message = received.get();
          if (message == null) {
            result.tryFail(new PeerFailure(State.REFUSED, "its response is empty"));
          } else {
            result.tryComplete(message);
          }
        },
        result::tryFail);
  }

  /** Blocks for the result of a call, and rethrows its failure. */
  public static <T> T await(Future<T> future) throws InterruptedException {
    CompletableFuture<T> result = future.toCompletionStage().toCompletableFuture();
    try {
      return result.get(2 * CALL_MS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause
          ? cause
          : new IllegalStateException(e.getCause());
    } catch (TimeoutException e) {
      throw new PeerFailure(State.TIMEOUT, "a call returned no result");
    }
  }
}
