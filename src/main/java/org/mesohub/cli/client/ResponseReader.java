package org.mesohub.cli.client;

import io.vertx.core.Future;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.common.ServiceMethod;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.grpc.StatusText;
import org.mesohub.storage.scan.ReadProfile;

/**
 * A blocking reader of a server stream. The event loop buffers at most {@link #READ_AHEAD} unread
 * messages; beyond that, HTTP/2 flow control holds the node back. Read by one thread.
 */
public final class ResponseReader<R> implements AutoCloseable {
  /** Enough to keep both sides busy; a batch is a few hundred KB. */
  private static final int READ_AHEAD = 4;

  private final NodeClient client;
  private final GrpcClientRequest<?, R> request;
  private final GrpcClientResponse<?, R> response;
  private final LinkedBlockingQueue<Item<R>> arrived = new LinkedBlockingQueue<>();

  /** Taken from {@link #arrived} ahead of {@link #next}. */
  private @Nullable Item<R> waiting;

  /** A message, or the end: with a failure or without. */
  private record Item<R>(@Nullable R message, @Nullable CallException failure) {}

  private <Q> ResponseReader(
      NodeClient client, GrpcClientRequest<Q, R> request, GrpcClientResponse<Q, R> response) {
    this.client = client;
    this.request = request;
    this.response = response;
    response.pause();
    response.handler(message -> arrived.add(new Item<>(message, null)));
    response.exceptionHandler(e -> arrived.add(new Item<>(null, client.lost(e))));
    response.endHandler(end -> arrived.add(new Item<>(null, client.failure(response))));
    response.fetch(READ_AHEAD);
  }

  /** Starts the call; gives the reader when the node begins to answer. */
  public static <Q, R> ResponseReader<R> open(
      NodeClient client, ServiceMethod<R, Q> method, Q message) {
    Future<ResponseReader<R>> reader =
        client
            .<Q, R>open(method)
            .compose(request -> {
              request.end(message);
              return answering(client, request);
            });
    return client.await(reader, client.silenceMax());
  }

  /**
   * The reader of a call whose client may go on to send; gives it when the node begins to answer.
   */
  public static <Q, R> Future<ResponseReader<R>> answering(
      NodeClient client, GrpcClientRequest<Q, R> request) {
    return request
        .response()
        .recover(e -> Future.failedFuture(client.lost(e)))
        .map(response -> new ResponseReader<>(client, request, response));
  }

  /** Whether {@link #next} has a message or the end within some time; blocks until then. */
  boolean comesWithin(long nanos) {
    try {
      waiting = waiting == null ? arrived.poll(nanos, TimeUnit.NANOSECONDS) : waiting;
      return waiting != null;
    } catch (InterruptedException e) {
      throw CliException.interrupted();
    }
  }

  /** The next message, null at the end; blocks. */
  public @Nullable R next() {
    comesWithin(client.silenceMax().toNanos());
    Item<R> item = waiting;
    waiting = null;
    if (item == null) {
      throw CallException.lost(
          "no data from "
              + client.node()
              + " for "
              + client.silenceMax().toMillis()
              + " ms; see --timeout");
    }
    if (item.failure() != null) {
      throw item.failure();
    }
    if (item.message() != null) {
      response.fetch(1);
    }
    return item.message();
  }

  /** The node's profile of the read; null before the end, and if it sends none. */
  public @Nullable String serverTiming() {
    return response.trailers().get(ReadProfile.HEADER);
  }

  /** Whether the node has confirmed a request's field {@code outside}; false before the end. */
  boolean isOutside() {
    return response.trailers().contains(StatusText.OUTSIDE);
  }

  /** Stops the node from going on; without effect at the end. */
  @Override
  public void close() {
    request.cancel();
  }
}
