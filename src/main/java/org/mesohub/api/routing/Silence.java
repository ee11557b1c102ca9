package org.mesohub.api.routing;

/**
 * Measures how long a peer has been unresponsive to all callers that wait for it. Time in which
 * none waits, as with slow readers, does not count. Thread-safe; the caller supplies the time, in
 * nanoseconds.
 */
public final class Silence {
  private int waiters;

  /** The time of the last response or of the first waiter's arrival, whichever is later. */
  private long sinceNanos;

  /** Registers a waiter; must be paired with {@link #waited}. */
  public synchronized void waits(long nowNanos) {
    if (waiters++ == 0) {
      sinceNanos = nowNanos;
    }
  }

  /** Unregisters a waiter. */
  public synchronized void waited() {
    waiters--;
  }

  /** Records a response, which restarts the measurement. */
  public synchronized void broken(long nowNanos) {
    sinceNanos = nowNanos;
  }

  /** How long the peer has been unresponsive; 0 while there are no waiters. */
  public synchronized long nanos(long nowNanos) {
    return waiters == 0 ? 0 : nowNanos - sinceNanos;
  }
}
