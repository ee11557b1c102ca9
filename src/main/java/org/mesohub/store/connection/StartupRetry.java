package org.mesohub.store.connection;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.Supplier;
import org.mesohub.store.StoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Retries the first contact with a server, with exponential back-off, while it is unavailable. */
public final class StartupRetry {
  private static final Logger LOG = LoggerFactory.getLogger(StartupRetry.class);

  private static final long PAUSE_MIN_MS = 250;
  private static final long PAUSE_MAX_MS = 5_000;

  private StartupRetry() {}

  /** Fails as the last attempt did: the first to fail permanently, or after {@code timeout}. */
  public static Future<Void> run(Vertx vertx, Duration timeout, Supplier<Future<Void>> attempt) {
    return run(vertx, System.nanoTime() + timeout.toNanos(), PAUSE_MIN_MS, attempt);
  }

  private static Future<Void> run(
      Vertx vertx, long deadlineNanos, long pauseMs, Supplier<Future<Void>> attempt) {
    return attempt
        .get()
        .recover(
            failure -> {
              if (!isTransient(failure) || System.nanoTime() - deadlineNanos >= 0) {
                return Future.failedFuture(failure);
              }
              LOG.warn("waiting for MongoDB, retrying in {} ms: {}", pauseMs, failure.getMessage());
              long nextMs = Math.min(2 * pauseMs, PAUSE_MAX_MS);
              return vertx
                  .timer(pauseMs)
                  .compose(due -> run(vertx, deadlineNanos, nextMs, attempt));
            });
  }

  private static boolean isTransient(Throwable failure) {
    return failure instanceof StoreException store
        && store.reason() == StoreException.Reason.UNAVAILABLE
        && !DriverFailure.isDenied(failure);
  }
}
