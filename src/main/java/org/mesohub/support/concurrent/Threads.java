package org.mesohub.support.concurrent;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Named daemon threads and their executors. None of them keeps the process alive. */
public final class Threads {
  private Threads() {}

  /** A thread that has not been started. */
  public static Thread daemon(String name, Runnable work) {
    var thread = new Thread(work, name);
    thread.setDaemon(true);
    return thread;
  }

  /** A scheduler with one thread. */
  public static ScheduledExecutorService scheduler(String name) {
    return Executors.newSingleThreadScheduledExecutor(work -> daemon(name, work));
  }

  /** A scheduler with one thread of the lowest priority. */
  public static ScheduledExecutorService lowPriorityScheduler(String name) {
    return Executors.newSingleThreadScheduledExecutor(work -> {
      Thread thread = daemon(name, work);
      thread.setPriority(Thread.MIN_PRIORITY);
      return thread;
    });
  }

  /** A pool whose threads exit when idle. It rejects a task when the queue is full. */
  public static ThreadPoolExecutor pool(
      String name, int threads, long idleSeconds, BlockingQueue<Runnable> queue) {
    var pool =
        new ThreadPoolExecutor(
            threads, threads, idleSeconds, TimeUnit.SECONDS, queue, work -> daemon(name, work));
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  /** Waits for a thread to end; an interrupt is deferred until then. */
  public static void joinUninterruptibly(Thread thread) {
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
