package org.mesohub.federation.overflow;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.common.GrpcStatus;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.federation.peer.SingleResponseCalls;
import org.mesohub.grpc.StatusText;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.proto.v1.PutResponse;

/**
 * A streaming put to another cluster, for one thread that may block. One message is in flight at a
 * time, which provides back-pressure. Nothing is stored there before {@link #finish}.
 */
final class PutCall implements AutoCloseable {
  /** Timeout of writing one message. */
  private static final long MESSAGE_MS = 30_000;

  /** Timeout of the commit, which is slow for a large put. */
  private static final long COMMIT_MS = 300_000;

  /** How long to wait for the status that explains an aborted call. */
  private static final long REASON_MS = 1_000;

  private final Context context;
  private final GrpcClientRequest<PutRequest, PutResponse> request;
  private final Promise<PutResponse> result = Promise.promise();
  private boolean ended;

  private PutCall(Context context, GrpcClientRequest<PutRequest, PutResponse> request) {
    this.context = context;
    this.request = request;
    request.response().onComplete(this::listen, result::tryFail);
  }

  /** Opens the call; throws {@link PeerFailure} if the peer is unreachable. */
  static PutCall open(Context context, PeerClient client) throws InterruptedException {
    Promise<PutCall> opened = Promise.promise();
    context.runOnContext(v ->
        client
            .<PutRequest, PutResponse>open(ObservationServiceGrpcClient.Put)
            .map(request -> new PutCall(context, request))
            .onComplete(opened));
    return SingleResponseCalls.await(opened.future());
  }

  private void listen(GrpcClientResponse<PutRequest, PutResponse> response) {
    var received = new AtomicReference<@Nullable PutResponse>();
    response.handler(received::set);
    response.exceptionHandler(result::tryFail);
    response.errorHandler(
        error -> result.tryFail(new IllegalStateException("it reset the call: " + error)));
    response.endHandler(end -> {
      GrpcStatus status = response.status();
      PutResponse done = received.get();
      if (status == GrpcStatus.OK && done != null) {
        result.tryComplete(done);
      } else if (isRefusal(status)) {
        result.tryFail(
            new PeerFailure(
                status == GrpcStatus.UNAVAILABLE ? State.UNREACHABLE : State.REFUSED,
                status.name() + ": " + StatusText.of(response)));
      } else {
        result.tryFail(
            new IllegalStateException(
                status == null ? "the connection closed" : StatusText.of(response)));
      }
    });
  }

  /** Whether a status says that nothing was stored. */
  private static boolean isRefusal(@Nullable GrpcStatus status) {
    return status != null
        && switch (status) {
          case OK, CANCELLED, UNKNOWN, DEADLINE_EXCEEDED, INTERNAL, DATA_LOSS, ABORTED -> false;
          default -> true;
        };
  }

  /** Writes a message; throws {@link PeerFailure} if the peer rejects the put or is unreachable. */
  void send(PutRequest message) throws InterruptedException {
    Promise<Void> written = Promise.promise();
    context.runOnContext(v -> request.write(message).onComplete(written));
    Promise<Void> either = Promise.promise();
    written.future().onComplete(done -> either.tryComplete());
    result.future().onComplete(done -> either.tryComplete());
    if (!awaitCompletion(either.future(), MESSAGE_MS)) {
      throw new PeerFailure(
          State.TIMEOUT, "it has accepted no data for " + MESSAGE_MS + " ms", true);
    }
    if (result.future().isComplete() || written.future().failed()) {
      awaitCompletion(result.future(), REASON_MS);
      Throwable cause = result.future().cause();
      throw cause instanceof PeerFailure peerFailure
          ? peerFailure
          : new PeerFailure(State.UNREACHABLE, "it aborted the put: " + text(cause));
    }
  }

  /**
   * Ends the stream and waits for the commit. Throws {@link PeerFailure} if the put was rejected,
   * and INDETERMINATE if its outcome is unknown.
   */
  PutResponse finish() throws InterruptedException {
    ended = true;
    context.runOnContext(v -> request.end());
    boolean done = awaitCompletion(result.future(), COMMIT_MS);
    if (result.future().succeeded()) {
      return result.future().result();
    }
    Throwable cause = result.future().cause();
    if (cause instanceof PeerFailure peerFailure) {
      throw peerFailure;
    }
    throw new ApiException(
        ApiException.Reason.INDETERMINATE,
        done ? text(cause) : "it has not responded for " + COMMIT_MS + " ms",
        cause);
  }

  private static String text(@Nullable Throwable cause) {
    return cause == null ? "no reason given" : String.valueOf(cause.getMessage());
  }

  /** Whether a future completes in time, with or without success. */
  private static boolean awaitCompletion(Future<?> future, long millis)
      throws InterruptedException {
    CompletableFuture<?> done = future.toCompletionStage().toCompletableFuture();
    try {
      done.get(millis, TimeUnit.MILLISECONDS);
      return true;
    } catch (ExecutionException e) {
      return true;
    } catch (TimeoutException e) {
      return false;
    }
  }

  /** Cancels the call unless it has finished. */
  @Override
  public void close() {
    if (!ended || !result.future().isComplete()) {
      context.runOnContext(v -> request.cancel());
    }
  }
}
