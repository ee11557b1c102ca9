package org.mesohub.grpc.call;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Sheds load by event-loop lag and expected queueing delay. One instance per event loop.
 *
 * <p>When calls arrive faster than the loop handles them, its iterations grow long, each call waits
 * for several, and work finishes after its deadline. A call that is accepted late in a long
 * iteration and cannot finish in time is better rejected at once. One pause or burst causes two
 * long iterations, its own and the one that handles the backlog, so only a third in a row counts as
 * overload.
 */
public final class LoadShedder {
  /**
   * Iterations that must fit in a call's timeout: it waits for one, is read in the next and
   * completes after several more, which may be longer.
   */
  private static final int ITERATIONS_PER_CALL = 10;

  /**
   * Allowance for calls that are accepted but not yet queued for a slot, which the estimated wait
   * omits.
   */
  private static final long UNQUEUED_MARGIN_NANOS = 200_000_000;

  /** A call may always wait for a slot for its timeout divided by this number. */
  private static final int WAIT_DIVISOR = 8;

  private final LongSupplier nanoTime;
  private final Executor eventLoop;
  private boolean inIteration;
  private long beganNanos;
  private long endedNanos;
  private long lastNanos;
  private long earlierNanos;

  /**
   * @param eventLoop runs a task on the event loop, after the tasks already queued
   */
  public LoadShedder(LongSupplier nanoTime, Executor eventLoop) {
    this.nanoTime = nanoTime;
    this.eventLoop = eventLoop;
  }

  /**
   * Whether a call that arrives now would miss its deadline.
   *
   * @param waitNanos its estimated wait for a slot
   */
  public boolean shouldShed(long nanosLeft, long waitNanos) {
    long now = nanoTime.getAsLong();
    if (!inIteration) {
      inIteration = true;
      beganNanos = now;
      if (now - endedNanos > lastNanos) { // the loop has caught up
        lastNanos = 0;
        earlierNanos = 0;
      }
      eventLoop.execute(() -> eventLoop.execute(this::endIteration));
    }
    long iterationNanos = Math.min(Math.min(lastNanos, earlierNanos), now - beganNanos);
    return iterationNanos > nanosLeft / ITERATIONS_PER_CALL
        || waitNanos > Math.max(nanosLeft / WAIT_DIVISOR, nanosLeft / 2 - UNQUEUED_MARGIN_NANOS);
  }

  private void endIteration() {
    inIteration = false;
    earlierNanos = lastNanos;
    endedNanos = nanoTime.getAsLong();
    lastNanos = endedNanos - beganNanos;
  }
}
