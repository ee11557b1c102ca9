package org.mesohub.federation.query;

import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Spares a short task the two thread handoffs of a worker. */
final class Work {
  private Work() {}

  /**
   * @param quick whether the task is bounded and never blocks, so that the event loop may run it
   */
  static <T extends @Nullable Object> Future<T> run(
      WorkerExecutor workers, boolean quick, Supplier<T> task) {
    return quick
        ? Future.succeededFuture().map(now -> task.get())
        : workers.executeBlocking(task::get, false);
  }
}
