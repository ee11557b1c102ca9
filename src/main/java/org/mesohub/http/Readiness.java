package org.mesohub.http;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.support.concurrent.Futures;

/**
 * The readiness check: a probe whose result is cached for a second and shared by concurrent
 * callers. Thread-safe; futures complete on the caller's context.
 */
public final class Readiness {
  private static final long TTL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A probe that takes longer has failed. */
  private static final long PROBE_MS_MAX = 5_000;

  private final Vertx vertx;
  private final Supplier<Future<Void>> probe;
  final Supplier<List<String>> problems;
  private final AtomicReference<@Nullable Result> last = new AtomicReference<>();
  private volatile boolean stopping;
  private volatile @Nullable String fatal;

  /**
   * The outcome of a check.
   *
   * @param reason why the node cannot serve; empty when ready
   */
  public record Answer(boolean ready, String reason) {}

  private record Result(Future<Answer> answer, long startedNanos) {
    boolean isFresh(long now) {
      return !answer.isComplete() || now - startedNanos < TTL_NANOS;
    }
  }

  public Readiness(Vertx vertx, Supplier<Future<Void>> probe) {
    this(vertx, probe, List::of);
  }

  /** With a line for each service that is down, whether or not the node can do without it. */
  public Readiness(Vertx vertx, Supplier<Future<Void>> probe, Supplier<List<String>> problems) {
    this.problems = problems;
    this.vertx = vertx;
    this.probe = probe;
  }

  /** Makes every later check report that the node is stopping. */
  public void stopping() {
    stopping = true;
  }

  /** Fails the liveness check from now on: the node does not recover by itself. */
  public void failLiveness(String reason) {
    fatal = reason;
  }

  /** Why the liveness check fails; null while it passes. */
  @Nullable String fatal() {
    return fatal;
  }

  public boolean isStopping() {
    return stopping;
  }

  /** Returns a recent result or runs the probe. Never fails. */
  public Future<Answer> check() {
    if (stopping) {
      return Future.succeededFuture(new Answer(false, "the node is stopping"));
    }
    long now = System.nanoTime();
    Result cached = last.get();
    if (cached == null || !cached.isFresh(now)) {
      var promise = Promise.<Answer>promise();
      var fresh = new Result(promise.future(), now);
      if (!last.compareAndSet(cached, fresh)) {
        return check();
      }
      run().onComplete(promise);
      cached = fresh;
    }
    return onCallersContext(cached.answer());
  }

  private Future<Answer> run() {
    return Futures.attempt(probe)
        .timeout(PROBE_MS_MAX, TimeUnit.MILLISECONDS)
        .map(new Answer(true, ""))
        .otherwise(failure -> new Answer(false, reason(failure)));
  }

  private static String reason(Throwable failure) {
    String message = failure.getMessage();
    return message == null || message.isEmpty() ? failure.getClass().getSimpleName() : message;
  }

  private Future<Answer> onCallersContext(Future<Answer> answer) {
    if (answer.isComplete()) {
      return Future.succeededFuture(answer.result());
    }
    Context caller = vertx.getOrCreateContext();
    return Future.future(
        promise -> answer.onComplete(r -> caller.runOnContext(v -> promise.handle(r))));
  }
}
