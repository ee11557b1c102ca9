package org.mesohub.support.concurrent;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The pauses of a poll: short while something happens, and long once nothing has for a while. An
 * idle process spends most of its CPU time on waking its threads. For one thread.
 */
public final class PollPace {
  private static final long QUIET_MS = Duration.ofSeconds(10).toMillis();
  private static final long IDLE_PAUSE_MS = 1_000;

  private final long pauseMs;
  private long quietMs;

  /**
   * @param pauseMs while something happens
   */
  public PollPace(long pauseMs) {
    this.pauseMs = pauseMs;
  }

  /** The milliseconds until the next poll. */
  public long after(boolean wasActive) {
    quietMs = wasActive ? 0 : quietMs + pauseMs;
    return quietMs < QUIET_MS ? pauseMs : Math.max(pauseMs, IDLE_PAUSE_MS);
  }

  /**
   * Polls until the thread is shut down, or the poll throws.
   *
   * @param poll returns whether something has happened
   */
  @SuppressWarnings("FutureReturnValueIgnored") // the poll handles its failures
  public void repeat(ScheduledExecutorService thread, long delayMs, BooleanSupplier poll) {
    thread.schedule(
        () -> repeat(thread, after(poll.getAsBoolean()), poll), delayMs, TimeUnit.MILLISECONDS);
  }
}
