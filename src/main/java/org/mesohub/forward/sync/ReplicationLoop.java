package org.mesohub.forward.sync;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.mesohub.api.ApiException;
import org.mesohub.concurrent.Backoff;
import org.mesohub.concurrent.Threads;
import org.mesohub.forward.peer.PeerFailure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs continuous replication with a peer on its own thread. It retries after a failure, which is
 * logged once.
 */
final class ReplicationLoop implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicationLoop.class);

  private static final long FIRST_DELAY_MS = 500;

  /** One turn. */
  interface Turn {
    void run() throws InterruptedException;
  }

  private final String peer;
  private final String what;
  private final long everyMs;
  private final Turn turn;
  private final ScheduledExecutorService thread;
  private volatile String trouble = "";
  private final Backoff backoffMs = new Backoff(FIRST_DELAY_MS, 15_000);

  /**
   * @param peer cluster that it is for
   * @param what is done, as in "push"
   * @param everyMs pause between two turns that went well
   */
  ReplicationLoop(String peer, String what, long everyMs, Turn turn) {
    this.peer = peer;
    this.what = what;
    this.everyMs = everyMs;
    this.turn = turn;
    this.thread = Threads.scheduler("mesohub-" + what + "-" + peer);
  }

  void start() {
    thread.schedule(this::run, Math.min(FIRST_DELAY_MS, everyMs), TimeUnit.MILLISECONDS);
  }

  /** Why it does not go on; empty when it does. For any thread. */
  String trouble() {
    return trouble;
  }

  private void run() {
    long pause = everyMs;
    try {
      turn.run();
      if (!trouble.isEmpty()) {
        LOG.info("peer {}: {} resumed", peer, what);
      }
      trouble = "";
      backoffMs.reset();
    } catch (InterruptedException e) {
      return;
    } catch (Throwable e) { // a task that throws is never run again
      if (Thread.currentThread().isInterrupted() || thread.isShutdown()) {
        return;
      }
      troubled(e);
      pause = backoffMs.next();
    }
    if (!thread.isShutdown()) {
      thread.schedule(this::run, pause, TimeUnit.MILLISECONDS);
    }
  }

  private void troubled(Throwable e) {
    boolean expected = e instanceof PeerFailure || e instanceof ApiException;
    String text = expected ? String.valueOf(e.getMessage()) : e.toString();
    if (trouble.isEmpty()) {
      LOG.warn("peer {}: {} is paused, no data is lost: {}", peer, what, text, expected ? null : e);
    }
    trouble = text;
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
