package org.mesohub.storage.store.mongo;

import com.mongodb.MongoTimeoutException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.store.MongoOptions;
import org.mesohub.storage.store.StoreException;
import org.mesohub.storage.store.connection.TopologyMonitor;
import org.mesohub.support.concurrent.AsyncSemaphore;
import org.mesohub.support.concurrent.Futures;
import org.mesohub.support.concurrent.Startup;

/**
 * A bulkhead around the database: bounded concurrency, a bounded queue, and a deadline for each
 * operation.
 *
 * <p>Callable from any thread. An operation starts, and its future completes, on the caller's
 * Vert.x context if it has one. An operation past its deadline keeps its slot until the driver
 * gives up, so that requests do not pile up on a hung server.
 *
 * <p>The embedded engine is local work, so its deadlines are suspended during a {@link Startup}.
 */
public final class Bulkhead {
  private final Vertx vertx;
  private final MongoOptions options;
  private final AsyncSemaphore inFlight;
  private final TopologyMonitor monitor;
  private final @Nullable Startup startup;

  /**
   * @param monitor explains timeouts
   * @param startup null if deadlines always apply
   */
  public Bulkhead(
      Vertx vertx, MongoOptions options, TopologyMonitor monitor, @Nullable Startup startup) {
    this.startup = startup;
    this.monitor = monitor;
    this.vertx = vertx;
    this.options = options;
    this.inFlight = new AsyncSemaphore(options.inFlightMax());
  }

  /** Runs an operation in its turn; all its failures come out as {@link StoreException}s. */
  <T extends @Nullable Object> Future<T> run(String what, Supplier<Future<T>> operation) {
    @Nullable Context caller = Vertx.currentContext();
    Promise<T> promise = Promise.promise();
    failAtDeadline(what, caller, promise);
    Consumer<AsyncSemaphore.Permit> start =
        permit -> {
          if (promise.future().isComplete()) {
            permit.release();
            return;
          }
          attempt(operation)
              .onComplete(result -> {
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

  private void failAtDeadline(String what, @Nullable Context caller, Promise<?> promise) {
    long timer =
        vertx.setTimer(
            options.deadlineMs(),
            id -> {
              if (startup != null && startup.isInProgress()) {
                failAtDeadline(what, caller, promise);
              } else {
                on(caller, () -> promise.tryFail(timedOut(what)));
              }
            });
    promise.future().onComplete(ended -> vertx.cancelTimer(timer));
  }

  private <T extends @Nullable Object> Future<T> attempt(Supplier<Future<T>> operation) {
    return startup == null
        ? Futures.attempt(operation)
        : startup.retryTimeouts(this::isSlowToConnect, operation);
  }

  /** The driver has sent nothing: its wait for a connection timed out, but none has failed. */
  private boolean isSlowToConnect(Throwable failure) {
    return failure instanceof MongoTimeoutException && !monitor.hasFailedConnection();
  }

  private StoreException timedOut(String what) {
    String advice =
        monitor.problem().orElse("Check the load and the disk of the database, then try again.");
    return unavailable(what + " timed out after " + options.deadlineMs() + " ms. " + advice);
  }

  private StoreException failed(String what, Throwable cause) {
    Optional<String> problem = monitor.problem();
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
