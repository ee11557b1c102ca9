package org.mesohub.support.concurrent;

/**
 * A circuit breaker. It opens after consecutive failures, and after a pause admits one trial call
 * at a time until one succeeds: a client's call ({@link #tryCall}) or a background probe ({@link
 * #tryProbe}). Thread-safe; the caller supplies the time, in nanoseconds.
 *
 * <pre>
 *            failures, or trip()          pause over: one call
 *   closed ──────────────────────► open ──────────────────────────► half-open
 *     ▲                             ▲  fails, and the pause doubles   │
 *     │                             └─────────────────────────────────┤
 *     └──────────────────────────── succeeds ─────────────────────────┘
 * </pre>
 */
public final class Breaker {
  private final int failuresMax;
  private final long pauseMinNanos;
  private final long pauseMaxNanos;
  private int failures;
  private long pauseNanos;
  private long openUntilNanos;
  private boolean halfOpen;

  /**
   * @param failuresMax consecutive failures that open the circuit
   * @param pauseMinNanos first pause
   * @param pauseMaxNanos longest pause
   */
  public Breaker(int failuresMax, long pauseMinNanos, long pauseMaxNanos) {
    this.failuresMax = failuresMax;
    this.pauseMinNanos = pauseMinNanos;
    this.pauseMaxNanos = pauseMaxNanos;
  }

  /** Whether the circuit is open or half-open. */
  public synchronized boolean isOpen() {
    return failures >= failuresMax;
  }

  /** Whether a call is permitted now; if so, the caller must record its outcome. */
  public synchronized boolean tryCall(long nowNanos) {
    return !isOpen() || tryProbe(nowNanos);
  }

  /** Whether an open circuit permits a trial call now; if so, its outcome must be recorded. */
  public synchronized boolean tryProbe(long nowNanos) {
    if (!isOpen() || halfOpen || nowNanos - openUntilNanos < 0) {
      return false;
    }
    halfOpen = true;
    return true;
  }

  /** Records a successful call, which closes the circuit. */
  public synchronized void succeeded() {
    failures = 0;
    halfOpen = false;
  }

  /** Records a call that ended without evidence of the target's health. */
  public synchronized void released() {
    halfOpen = false;
  }

  public synchronized void failed(long nowNanos) {
    if (isOpen() && !halfOpen) {
      return; // the call began before the circuit opened
    }
    pauseNanos = halfOpen ? Math.min(2 * pauseNanos, pauseMaxNanos) : pauseMinNanos;
    failures = Math.min(failures + 1, failuresMax);
    openUntilNanos = nowNanos + pauseNanos;
    halfOpen = false;
  }

  /** Opens the circuit on external evidence of failure; a trial call is permitted at once. */
  public synchronized void trip(long nowNanos) {
    if (!isOpen()) {
      failures = failuresMax;
      pauseNanos = pauseMinNanos / 2;
      openUntilNanos = nowNanos;
    }
  }
}
