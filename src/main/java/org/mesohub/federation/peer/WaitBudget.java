package org.mesohub.federation.peer;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import org.mesohub.api.PeerOutcome.State;

/**
 * A cumulative timeout for one peer: all waits together stay within the budget, and none passes the
 * deadline. Requested rows refill part of it, so a long response may take its time but a trickle
 * may not. Only waiting counts, not processing. Confined to one context.
 */
public final class WaitBudget {
  /** The result of {@link #millisUntilDeadline} if there is no deadline. */
  public static final long NO_DEADLINE = Long.MAX_VALUE;

  /**
   * Lower bound of the margin reserved for responding before the client's deadline, which is a
   * tenth of the remaining time. A hub thus times out before its caller, with a partial result.
   */
  private static final long MARGIN_NANOS_MIN = 50_000_000L;

  private static final long MARGIN_NANOS_MAX = 250_000_000L;

  /** A timeout after a wait this long counts against the peer, even if the deadline caused it. */
  private static final long PEER_FAULT_NANOS = 2_000_000_000L;

  /** The time refunded per row: a peer that sends 100 rows a second never exhausts the budget. */
  private static final long ROW_CREDIT_NANOS = 10_000_000L;

  private final Vertx vertx;

  /** The client's deadline less the margin; Long.MAX_VALUE for none. */
  private final long untilNanos;

  private final long capacityNanos;
  private long remainingNanos;

  /**
   * @param deadlineNanos the client's deadline by {@link System#nanoTime}; Long.MAX_VALUE for none
   */
  public WaitBudget(Vertx vertx, Duration timeout, long deadlineNanos) {
    this(
        vertx,
        timeout.toNanos(),
        timeout.toNanos(),
        deadlineNanos == Long.MAX_VALUE ? Long.MAX_VALUE : deadlineNanos - margin(deadlineNanos));
  }

  private WaitBudget(Vertx vertx, long capacityNanos, long remainingNanos, long untilNanos) {
    this.vertx = vertx;
    this.capacityNanos = capacityNanos;
    this.remainingNanos = remainingNanos;
    this.untilNanos = untilNanos;
  }

  private static long margin(long deadlineNanos) {
    long tenth = (deadlineNanos - System.nanoTime()) / 10;
    return Math.clamp(tenth, MARGIN_NANOS_MIN, MARGIN_NANOS_MAX);
  }

  /** Returns an independent budget that starts with the remaining time of this one. */
  public WaitBudget fork() {
    return new WaitBudget(vertx, capacityNanos, remainingNanos, untilNanos);
  }

  private long untilDeadlineNanos() {
    return untilNanos == Long.MAX_VALUE ? Long.MAX_VALUE : untilNanos - System.nanoTime();
  }

  /** The timeout to send to the peer, at least 1; {@link #NO_DEADLINE} if there is no deadline. */
  public long millisUntilDeadline() {
    long nanos = untilDeadlineNanos();
    return nanos == Long.MAX_VALUE ? NO_DEADLINE : Math.max(1, nanos / 1_000_000);
  }

  /** Whether the budget is used up or the deadline has passed. */
  public boolean isExhausted() {
    return remainingNanos <= 0 || untilDeadlineNanos() <= 0;
  }

  /** Charges time to the budget; returns whether any time remains. */
  public boolean spend(long nanos) {
    remainingNanos -= nanos;
    return !isExhausted();
  }

  /** Refunds time for requested rows that have arrived, up to the initial budget. */
  public void creditRows(int rows) {
    remainingNanos = Math.min(capacityNanos, remainingNanos + rows * ROW_CREDIT_NANOS);
  }

  /** Charges the wait for a future, and fails as TIMEOUT when the budget or deadline is reached. */
  public <T> Future<T> await(Future<T> future, String description) {
    if (future.isComplete()) {
      return future;
    }
    long began = System.nanoTime();
    long limit = Math.min(remainingNanos, untilDeadlineNanos());
    boolean peerFault = remainingNanos <= untilDeadlineNanos() || limit >= PEER_FAULT_NANOS;
    Promise<T> promise = Promise.promise();
    long timer =
        vertx.setTimer(
            Math.max(1, limit / 1_000_000),
            timeoutId ->
                promise.tryFail(
                    new PeerFailure(
                        State.TIMEOUT, description + " before the timeout", peerFault)));
    future.onComplete(promise::tryComplete, e -> promise.tryFail(PeerClient.failure(e)));
    return promise
        .future()
        .andThen(done -> {
          vertx.cancelTimer(timer);
          remainingNanos -= System.nanoTime() - began;
        });
  }
}
