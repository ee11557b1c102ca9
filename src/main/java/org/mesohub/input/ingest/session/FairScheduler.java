package org.mesohub.input.ingest.session;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PutOptions;
import org.mesohub.input.ingest.Committer;

/**
 * Schedules the parsing or preparation of puts fairly between callers. Callers with work divide the
 * slots equally and are served round-robin; a caller that is alone has them all. Thread-safe.
 *
 * <p>Scheduling is cooperative. Readers keep their state on the stack, so a task that yields is
 * suspended on its thread; a task that has not started holds none. Up to twice as many tasks as
 * slots may run, so a caller whose tasks never yield cannot block the others.
 *
 * <p>{@code Turns} is not used, because its waiters time out, which a half-parsed put must not.
 */
public final class FairScheduler {
  /** Started tasks that a caller may always have, so that a long one does not block its others. */
  private static final int STARTED_MIN = 2;

  private final int slots;
  private final Executor threads;

  // Guarded by this.
  /** The callers with work; the next to be served is first. */
  private final Map<String, CallerQueue> queues = new LinkedHashMap<>();

  private int running;
  private int started;
  private long tickets;

  /** A task that waits for a slot; the ticket orders those of a caller. */
  private record Waiter(long ticket, Runnable proceed) {}

  private static final class CallerQueue {
    final String caller;
    final Deque<Waiter> queued = new ArrayDeque<>();
    final Deque<Waiter> suspended = new ArrayDeque<>();
    int running;

    CallerQueue(String caller) {
      this.caller = caller;
    }

    int started() {
      return running + suspended.size();
    }
  }

  /**
   * @param slots tasks of a lone caller that run at once
   * @param threads starts each task at once on another thread; at most four per slot are needed, or
   *     two if no task yields
   */
  public FairScheduler(int slots, Executor threads) {
    this.slots = slots;
    this.threads = threads;
  }

  /** The name under which a put counts towards quotas. */
  static String callerOf(PutOptions options) {
    return options.caller().isEmpty() ? options.principal() : options.caller();
  }

  public int slots() {
    return slots;
  }

  /**
   * Runs a task when the caller is granted a slot.
   *
   * @param task receives the action that yields its slot and blocks until it is granted another
   */
  public <T> CompletableFuture<T> submit(String caller, Function<Runnable, T> task) {
    var result = new CompletableFuture<T>();
    synchronized (this) {
      CallerQueue queue = queues.computeIfAbsent(caller, CallerQueue::new);
      queue.queued.add(new Waiter(tickets++, () -> start(queue, task, result)));
      dispatch();
    }
    return result;
  }

  private <T> void start(
      CallerQueue queue, Function<Runnable, T> task, CompletableFuture<T> result) {
    try {
      threads.execute(() -> run(queue, task, result));
    } catch (RuntimeException | OutOfMemoryError e) { // shut down, or out of threads
      retire(queue);
      result.completeExceptionally(
          e instanceof RejectedExecutionException ? Committer.shuttingDown() : e);
    }
  }

  private <T> void run(CallerQueue queue, Function<Runnable, T> task, CompletableFuture<T> result) {
    T value;
    try {
      value = task.apply(() -> suspend(queue));
    } catch (Throwable e) { // the put must release what it holds, whatever the failure
      finish(queue);
      result.completeExceptionally(e);
      return;
    }
    finish(queue);
    result.complete(value);
  }

  private void suspend(CallerQueue queue) {
    var resumed = new Semaphore(0);
    synchronized (this) {
      queue.running--;
      running--;
      queue.suspended.add(new Waiter(tickets++, resumed::release));
      moveToBack(queue);
      dispatch();
    }
    resumed.acquireUninterruptibly();
  }

  private synchronized void finish(CallerQueue queue) {
    retire(queue);
    dispatch();
  }

  private void retire(CallerQueue queue) {
    queue.running--;
    running--;
    started--;
    if (queue.started() == 0 && queue.queued.isEmpty()) {
      queues.remove(queue.caller);
    }
  }

  private void moveToBack(CallerQueue queue) {
    queues.remove(queue.caller);
    queues.put(queue.caller, queue);
  }

  private void dispatch() {
    for (Waiter next = next(); next != null; next = next()) {
      next.proceed.run();
    }
  }

  /** Assigns a slot to the next task that may have one. */
  private @Nullable Waiter next() {
    if (running >= 2 * slots || queues.isEmpty()) {
      return null;
    }
    int share = Math.max(1, slots / queues.size());
    for (CallerQueue queue : queues.values()) {
      Waiter next = queue.running < share ? next(queue, share) : null;
      if (next != null) {
        queue.running++;
        running++;
        moveToBack(queue);
        return next;
      }
    }
    return null;
  }

  private @Nullable Waiter next(CallerQueue queue, int share) {
    Waiter fresh = queue.queued.peek();
    Waiter resumed = queue.suspended.peek();
    if (fresh == null
        || !mayStart(queue, share)
        || (resumed != null && resumed.ticket < fresh.ticket)) {
      return queue.suspended.poll();
    }
    started++;
    return queue.queued.poll();
  }

  /**
   * Whether a new task may start. This bounds threads and readers; the last quarter is reserved for
   * callers without a started task.
   */
  private boolean mayStart(CallerQueue queue, int share) {
    return queue.started() == 0
        ? started < 4 * slots
        : started < 3 * slots && queue.started() < Math.max(STARTED_MIN, share);
  }
}
