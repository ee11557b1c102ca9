package org.mesohub.support.concurrent;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The start of a node, during which local work has no deadline. Deadlines protect clients, and a
 * starting node has none: on a busy machine it waits, and logs what it is waiting for. Thread-safe.
 */
public final class Startup {
  /** How often a step that has not finished is logged. */
  public static final Duration REPORT_PERIOD = Duration.ofSeconds(10);

  private static final Logger LOG = LoggerFactory.getLogger(Startup.class);
  private static final long RETRY_PAUSE_MS = 100;

  private final Vertx vertx;
  private final Duration reportPeriod;
  private volatile boolean inProgress = true;

  public Startup(Vertx vertx, Duration reportPeriod) {
    this.vertx = vertx;
    this.reportPeriod = reportPeriod;
  }

  /** Whether the deadlines of local work are suspended. */
  public boolean isInProgress() {
    return inProgress;
  }

  /** Puts the deadlines in force, because the node begins to serve or is closing. */
  public void end() {
    inProgress = false;
  }

  /**
   * Runs a step of the start, and logs it periodically until it has finished.
   *
   * @param what completes "waiting for"
   */
  public <T extends @Nullable Object> Future<T> step(String what, Supplier<Future<T>> work) {
    long began = System.nanoTime();
    long timer =
        vertx.setPeriodic(
            reportPeriod.toMillis(),
            id ->
                LOG.info(
                    "still starting: waiting for {} ({} s so far)",
                    what,
                    Duration.ofNanos(System.nanoTime() - began).toSeconds()));
    return Futures.attempt(work).andThen(finished -> vertx.cancelTimer(timer));
  }

  /**
   * Runs idempotent work whose deadline cannot be suspended, and repeats it after each timeout
   * until the start ends. Any other failure is final.
   */
  public <T extends @Nullable Object> Future<T> retryTimeouts(
      Predicate<Throwable> isTimeout, Supplier<Future<T>> work) {
    return Futures.attempt(work)
        .recover(failure ->
            inProgress && isTimeout.test(failure)
                ? vertx.timer(RETRY_PAUSE_MS).compose(due -> retryTimeouts(isTimeout, work))
                : Future.failedFuture(failure));
  }
}
