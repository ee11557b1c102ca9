package org.mesohub.storage.store.connection;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.Supplier;
import org.mesohub.storage.store.StoreException;
import org.mesohub.support.concurrent.Backoff;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Retries the first contact with a server, with exponential back-off, while it is unavailable. */
public final class StartupRetry {
  private static final Logger LOG = LoggerFactory.getLogger(StartupRetry.class);

  private StartupRetry() {}

  /** Fails as the last attempt did: the first to fail permanently, or after {@code timeout}. */
  public static Future<Void> run(Vertx vertx, Duration timeout, Supplier<Future<Void>> attempt) {
    return run(vertx, System.nanoTime() + timeout.toNanos(), new Backoff(250, 5_000), attempt);
  }

  private static Future<Void> run(
      Vertx vertx, long deadlineNanos, Backoff backoffMs, Supplier<Future<Void>> attempt) {
    return attempt
        .get()
        .recover(failure -> {
          if (!isTransient(failure) || System.nanoTime() - deadlineNanos >= 0) {
            return Future.failedFuture(failure);
          }
          long pauseMs = backoffMs.next();
          LOG.warn("waiting for MongoDB, retrying in {} ms: {}", pauseMs, failure.getMessage());
          return vertx.timer(pauseMs).compose(due -> run(vertx, deadlineNanos, backoffMs, attempt));
        });
  }

  private static boolean isTransient(Throwable failure) {
    return failure instanceof StoreException store
        && store.reason() == StoreException.Reason.UNAVAILABLE
        && !DriverFailure.isDenied(failure);
  }
}
