package org.mesohub.weather.statistics;

import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;

/**
 * The threads of one aggregation: the caller, and helpers from an executor. The caller does
 * whatever no helper has begun, so it never waits for a busy executor.
 *
 * @param threads including the caller
 */
public record Workers(Executor executor, int threads) {
  public static final Workers NONE = new Workers(Runnable::run, 1);

  /** Applies an action to all items, and throws the failure of the first that has one. */
  public <T> void forEach(List<T> items, Consumer<T> action) {
    start(items, action).run();
  }

  /**
   * As {@link #forEach}, but the caller may do other work meanwhile.
   *
   * @return completes the work, and throws its failure
   */
  <T> Runnable start(List<T> items, Consumer<T> action) {
    if (threads == 1 || items.size() <= 1) {
      items.forEach(action);
      return () -> {};
    }
    List<FutureTask<Boolean>> tasks =
        items.stream().map(item -> new FutureTask<>(() -> action.accept(item), true)).toList();
    // Running a task does nothing if another thread has begun it.
    Runnable all = () -> tasks.forEach(FutureTask::run);
    for (int helper = 1; helper < Math.min(threads, tasks.size()); helper++) {
      executor.execute(all);
    }
    return () -> {
      all.run();
      tasks.forEach(Workers::await);
    };
  }

  private static void await(FutureTask<Boolean> task) {
    try {
      task.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException("the thread that computes the statistics was interrupted");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error cause) {
        throw cause;
      }
      throw (RuntimeException) e.getCause();
    }
  }
}
