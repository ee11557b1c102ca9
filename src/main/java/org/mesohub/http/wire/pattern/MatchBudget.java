package org.mesohub.http.wire.pattern;

import java.util.concurrent.CancellationException;

/**
 * What all regular expressions of one request may cost together, as a token bucket of steps. Each
 * row adds some, so that a long response or an endless stream of events is not cut off for its
 * length, while the work stays proportional to the rows read. A step is one character read or one
 * operator tried, 10 to 20 ns.
 *
 * <p>Used by one thread at a time, except for {@link #cancel}.
 */
public final class MatchBudget {
  /** The reserve: it bounds how long one batch can hold a worker that other requests wait for. */
  static final long STEPS_MAX = 20_000_000;

  static final long STEPS_PER_ROW = 2_000;

  /** Expanded size of all programs compiled for the linear engine; bounds their memory. */
  static final long PROGRAM_SIZE_MAX = 20_000;

  private long steps = STEPS_MAX;
  private long programSize;
  private volatile boolean cancelled;

  /** Adds the allowance of rows that are about to be tested. */
  public void addRows(int rows) {
    steps = Math.min(STEPS_MAX, steps) + rows * STEPS_PER_ROW;
  }

  /**
   * Takes steps. Throws {@link PatternLimitException} when there are too few, and {@link
   * CancellationException} after {@link #cancel}.
   */
  public void spend(long count) {
    if (cancelled) {
      throw new CancellationException("the client has disconnected");
    }
    steps -= count;
    if (steps < 0) {
      throw new PatternLimitException(
          "takes too long over all rows of this request; simplify it, or request fewer rows");
    }
  }

  /** Stops matching at its next step; callable from any thread. */
  public void cancel() {
    cancelled = true;
  }

  /** Whether a program of this size may be compiled; if so, it is counted. */
  boolean reserveProgram(long size) {
    boolean fits = programSize + size <= PROGRAM_SIZE_MAX;
    if (fits) {
      programSize += size;
    }
    return fits;
  }
}
