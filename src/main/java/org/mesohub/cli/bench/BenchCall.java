package org.mesohub.cli.bench;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.common.ServiceMethod;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;

/**
 * One request of a load test. It carries a deadline and is cancelled when that passes; a later
 * response does not count. Confined to the client's event loop.
 */
public final class BenchCall {
  private final NodeClient client;
  private final long deadlineNanos;
  private final Promise<Long> done = Promise.promise();
  private @Nullable GrpcClientRequest<?, ?> request;

  /**
   * @param dueNanos when the request was due, on {@link System#nanoTime}
   * @param patience until when, from then on, the answer counts
   */
  public BenchCall(NodeClient client, long dueNanos, Duration patience) {
    this.client = client;
    this.deadlineNanos = dueNanos + patience.toNanos();
  }

  /** Runs it, unless it waited for too long already; gives what it moved. */
  Future<Long> run(BenchCalls calls, BenchMix.Op op) {
    long left = leftMillis();
    if (left <= 0) {
      return Future.failedFuture(
          new CallException(
              CallException.Kind.UNAVAILABLE, "NOT_SENT", "timed out waiting for a request slot"));
    }
    long timer = client.vertx().setTimer(left, id -> giveUp());
    // The timer may be as late as the answer.
    calls
        .run(op, this)
        .onComplete(
            moved -> {
              if (leftMillis() >= 0) {
                done.tryComplete(moved);
              } else {
                giveUp();
              }
            },
            done::tryFail);
    return done.future().onComplete(ended -> client.vertx().cancelTimer(timer));
  }

  /** Rounded down. */
  private long leftMillis() {
    return Math.floorDiv(deadlineNanos - System.nanoTime(), 1_000_000L);
  }

  private static CallException late() {
    return new CallException(
        CallException.Kind.INDETERMINATE, "DEADLINE_EXCEEDED", "request timed out");
  }

  private void giveUp() {
    if (done.tryFail(late()) && request != null) {
      request.cancel();
    }
  }

  /** Opens the one call that this request consists of. */
  <Q, R> Future<GrpcClientRequest<Q, R>> open(ServiceMethod<R, Q> method) {
    return client
        .<Q, R>open(method)
        .compose(opened -> {
          long left = leftMillis();
          if (left <= 0) {
            opened.cancel();
            return Future.failedFuture(late());
          }
          request = opened.timeout(left, TimeUnit.MILLISECONDS);
          return Future.succeededFuture(opened);
        });
  }

  /** The last of the answers to a request. */
  <Q, R> Future<R> answer(GrpcClientRequest<Q, R> opened) {
    return client.answer(opened);
  }

  /** A call with one request and one answer. */
  <Q, R> Future<R> unary(ServiceMethod<R, Q> method, Q message) {
    return this.<Q, R>open(method)
        .compose(opened -> {
          Future<R> answer = answer(opened);
          opened.end(message);
          return answer;
        });
  }

  /** A call with one request whose answers are read to their end; gives the sum over them. */
  public <Q, R> Future<Long> stream(
      ServiceMethod<R, Q> method, Q message, ToLongFunction<R> moved) {
    return this.<Q, R>open(method)
        .compose(opened -> {
          // Listens before anything is sent: who comes later misses what has arrived.
          Future<Long> sum =
              opened
                  .response()
                  .recover(e -> Future.failedFuture(client.lost(e)))
                  .compose(response -> sum(response, moved));
          opened.end(message);
          return sum;
        });
  }

  private <R> Future<Long> sum(GrpcClientResponse<?, R> response, ToLongFunction<R> moved) {
    Promise<Long> promise = Promise.promise();
    long[] total = new long[1];
    response.handler(message -> {
      try {
        total[0] += moved.applyAsLong(message);
      } catch (CallException e) {
        promise.tryFail(e);
      }
    });
    response.exceptionHandler(e -> promise.tryFail(client.lost(e)));
    response.endHandler(end -> {
      CallException failure = client.failure(response);
      if (failure == null) {
        promise.tryComplete(total[0]);
      } else {
        promise.tryFail(failure);
      }
    });
    return promise.future();
  }
}
