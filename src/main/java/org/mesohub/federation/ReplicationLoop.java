package org.mesohub.federation;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.mesohub.api.ApiException;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.support.concurrent.Backoff;
import org.mesohub.support.concurrent.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs continuous replication with a peer, or a delivery, on its own thread. It retries after a
 * failure, which is logged once.
 */
public final class ReplicationLoop implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicationLoop.class);

  private static final long FIRST_DELAY_MS = 500;

  public interface Round {
    void run() throws InterruptedException;
  }

  private final String subject;
  private final long intervalMs;
  private final Round round;
  private final ScheduledExecutorService thread;
  private volatile String lastError = "";
  private final Backoff backoffMs = new Backoff(FIRST_DELAY_MS, 15_000);

  /**
   * @param peer the name of the peer
   * @param operation such as "push" or "pull", for log messages and the thread's name
   * @param intervalMs the pause after a successful round
   */
  public ReplicationLoop(String peer, String operation, long intervalMs, Round round) {
    this("peer " + peer + ": " + operation, operation + "-" + peer, round, intervalMs);
  }

  /**
   * @param subject begins its log messages
   */
  public ReplicationLoop(String subject, String threadName, Round round, long intervalMs) {
    this.subject = subject;
    this.intervalMs = intervalMs;
    this.round = round;
    this.thread = Threads.scheduler("mesohub-" + threadName);
  }

  public void start() {
    thread.schedule(this::run, Math.min(FIRST_DELAY_MS, intervalMs), TimeUnit.MILLISECONDS);
  }

  /** The error of the last round; empty if it succeeded. Callable from any thread. */
  public String lastError() {
    return lastError;
  }

  private void run() {
    long pause = intervalMs;
    try {
      round.run();
      if (!lastError.isEmpty()) {
        LOG.info("{} resumed", subject);
      }
      lastError = "";
      backoffMs.reset();
    } catch (InterruptedException e) {
      return;
    } catch (Throwable e) { // a task that throws is never run again
      if (Thread.currentThread().isInterrupted() || thread.isShutdown()) {
        return;
      }
      recordError(e);
      pause = backoffMs.next();
    }
    if (!thread.isShutdown()) {
      thread.schedule(this::run, pause, TimeUnit.MILLISECONDS);
    }
  }

  private void recordError(Throwable e) {
    boolean expected = e instanceof PeerFailure || e instanceof ApiException;
    String text = expected ? String.valueOf(e.getMessage()) : e.toString();
    if (lastError.isEmpty()) {
      LOG.warn("{} is paused, no data is lost: {}", subject, text, expected ? null : e);
    }
    lastError = text;
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
