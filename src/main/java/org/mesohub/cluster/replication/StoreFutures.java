package org.mesohub.cluster.replication;

import io.vertx.core.Future;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Blocking waits for futures, on background threads. Failures are {@code StoreException}s. */
final class StoreFutures {
  private StoreFutures() {}

  static <T> T await(Future<T> future, long timeoutMs) {
    try {
      return future.toCompletionStage().toCompletableFuture().get(timeoutMs, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      Throwable cause = e.getCause();
      throw ReplicaErrors.of(cause == null ? e : cause);
    } catch (TimeoutException e) {
      throw ReplicaErrors.unavailable("no response in " + timeoutMs + " ms");
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  static void sleep(long nanos) {
    try {
      TimeUnit.NANOSECONDS.sleep(nanos);
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  private static RuntimeException interrupted() {
    Thread.currentThread().interrupt();
    return ReplicaErrors.unavailable("this node is shutting down");
  }
}
