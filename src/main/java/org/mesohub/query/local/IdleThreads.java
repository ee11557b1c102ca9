package org.mesohub.query.local;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import org.mesohub.support.concurrent.Threads;

/** Compute thread pools whose threads exit when idle, which frees their working memory. */
public final class IdleThreads {
  private static final long IDLE_SECONDS = 30;

  private IdleThreads() {}

  /** At most so many daemon threads; what comes beyond waits, without a bound. */
  public static ExecutorService pool(int threads, String name) {
    return Threads.pool(name, threads, IDLE_SECONDS, new LinkedBlockingQueue<>());
  }
}
