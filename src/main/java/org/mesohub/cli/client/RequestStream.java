package org.mesohub.cli.client;

import io.vertx.core.Future;
import io.vertx.grpc.client.GrpcClientRequest;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;

/**
 * The request side of a client-streaming call, written by a thread that may block. The number of
 * unsent messages is bounded. Closing cancels the call unless its response has arrived.
 */
public final class RequestStream<Q, R> implements AutoCloseable {
  private final NodeClient client;
  private final GrpcClientRequest<Q, ?> request;
  private final CompletableFuture<R> answer;
  private final int inFlightMax;
  private final ArrayDeque<CompletableFuture<Void>> inFlight = new ArrayDeque<>();

  public RequestStream(
      NodeClient client,
      GrpcClientRequest<Q, ?> request,
      CompletableFuture<R> answer,
      int inFlightMax) {
    this.client = client;
    this.request = request;
    this.answer = answer;
    this.inFlightMax = inFlightMax;
  }

  /**
   * Sends one message when there is room; false when the answer has come, so that nobody reads
   * more.
   *
   * @param written run once it is on the wire
   */
  public boolean send(Q message, Runnable written) {
    if (answer.isDone()) {
      return false;
    }
    Future<Void> sent = request.write(message);
    inFlight.add(sent.onSuccess(done -> written.run()).toCompletionStage().toCompletableFuture());
    while (inFlight.size() >= inFlightMax || isFirstDone()) {
      awaitFirst();
      if (answer.isDone()) {
        return false;
      }
    }
    return true;
  }

  /** Says that no more messages come, unless the answer has. */
  public void end() {
    if (!answer.isDone()) {
      request.end();
    }
  }

  /** The answer; blocks. */
  public R answer(Duration patience) {
    return NodeClient.await(answer, patience, this::node);
  }

  private boolean isFirstDone() {
    CompletableFuture<Void> first = inFlight.peek();
    return first != null && first.isDone();
  }

  /**
   * Waits until the oldest message is on the wire or the node answered; a failed write leaves the
   * reason to the answer.
   */
  private void awaitFirst() {
    CompletableFuture<Void> first = inFlight.remove();
    CompletableFuture<?> either =
        CompletableFuture.anyOf(
            first.handle((done, e) -> e).thenCompose(e -> e == null ? first : untilDone(answer)),
            untilDone(answer));
    NodeClient.await(either, client.silenceMax(), this::node);
  }

  private static CompletableFuture<Void> untilDone(CompletableFuture<?> answer) {
    return answer.handle((done, e) -> null);
  }

  private String node() {
    return client.node().toString();
  }

  @Override
  public void close() {
    if (!answer.isDone()) {
      request.cancel();
    }
  }
}
