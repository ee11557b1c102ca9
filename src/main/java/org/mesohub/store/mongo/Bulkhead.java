package org.mesohub.store.mongo;

import com.mongodb.MongoTimeoutException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.concurrent.AsyncSemaphore;
import org.mesohub.concurrent.Futures;
import org.mesohub.store.MongoOptions;
import org.mesohub.store.StoreException;

/**
 * A bulkhead around the database: bounded concurrency, a bounded queue, and a deadline for each
 * operation.
 *
 * <p>Callable from any thread. An operation starts, and its future completes, on the caller's
 * Vert.x context if it has one. An operation past its deadline keeps its slot until the driver
 * gives up, so that requests do not pile up on a hung server.
 */
public final class Bulkhead {
  private final Vertx vertx;
  private final MongoOptions options;
  private final AsyncSemaphore inFlight;
  private final Supplier<Optional<String>> outage;

  public Bulkhead(Vertx vertx, MongoOptions options) {
    this(vertx, options, Optional::empty);
  }

  /**
   * @param outage why no server is available, if none is; explains timeouts
   */
  public Bulkhead(Vertx vertx, MongoOptions options, Supplier<Optional<String>> outage) {
    this.outage = outage;
    this.vertx = vertx;
    this.options = options;
    this.inFlight = new AsyncSemaphore(options.inFlightMax());
  }

  /** Runs an operation in its turn; all its failures come out as {@link StoreException}s. */
  <T extends @Nullable Object> Future<T> run(String what, Supplier<Future<T>> operation) {
    @Nullable Context caller = Vertx.currentContext();
    Promise<T> promise = Promise.promise();
    long timer =
        vertx.setTimer(
            options.deadlineMs(), id -> on(caller, () -> promise.tryFail(timedOut(what))));
    promise.future().onComplete(ended -> vertx.cancelTimer(timer));
    Consumer<AsyncSemaphore.Permit> start =
        permit -> {
          if (promise.future().isComplete()) {
            permit.release();
            return;
          }
          Futures.attempt(operation)
              .onComplete(
                  result -> {
                    permit.release();
                    on(
                        caller,
                        () -> {
                          if (result.succeeded()) {
                            promise.tryComplete(result.result());
                          } else {
                            promise.tryFail(failed(what, result.cause()));
                          }
                        });
                  });
        };
    if (!inFlight.tryAcquire(
        1, options.waitingMax(), permit -> on(caller, () -> start.accept(permit)))) {
      promise.tryFail(
          unavailable(
              "the store is busy: "
                  + options.waitingMax()
                  + " operations are waiting already. Slow down and try again."));
    }
    return promise.future();
  }

  private StoreException timedOut(String what) {
    String advice =
        outage.get().orElse("Check the load and the disk of the database, then try again.");
    return unavailable(what + " timed out after " + options.deadlineMs() + " ms. " + advice);
  }

  private StoreException failed(String what, Throwable cause) {
    Optional<String> problem = outage.get();
    return cause instanceof MongoTimeoutException && problem.isPresent()
        ? unavailable(what + " timed out. " + problem.get())
        : MongoErrors.of(what, cause);
  }

  private static void on(@Nullable Context context, Runnable action) {
    if (context == null || context == Vertx.currentContext()) {
      action.run();
    } else {
      context.runOnContext(ignored -> action.run());
    }
  }

  private static StoreException unavailable(String message) {
    return new StoreException(StoreException.Reason.UNAVAILABLE, message, null);
  }
}
