package org.mesohub.support.concurrent;

import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.internal.VertxInternal;

/** Ties worker executors to the lifetime of their Vert.x instance. */
public final class WorkerPools {
  private WorkerPools() {}

  /**
   * Closes an executor when Vert.x closes. Vert.x itself only stops the threads: the executor stays
   * registered with a static Cleaner, which keeps the instance, its timers and so the whole node
   * reachable.
   */
  public static WorkerExecutor closedWith(Vertx vertx, WorkerExecutor workers) {
    ((VertxInternal) vertx).closeFuture().future().onComplete(closed -> workers.close());
    return workers;
  }
}
