package org.mesohub.query.local;

import io.vertx.core.Future;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.mesohub.api.ApiException;

/** Waiting for futures on worker threads, where waiting is allowed. */
public final class Blocking {
  private Blocking() {}

  /**
   * The value of a future. Throws its failure when that is a RuntimeException, else wrapped;
   * UNAVAILABLE after the time-out.
   *
   * @param what what is waited for, for the message
   */
  public static <T> T await(Future<T> future, long timeoutMillis, String what) {
    try {
      return future
          .toCompletionStage()
          .toCompletableFuture()
          .get(timeoutMillis, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException failure) {
        throw failure;
      }
      throw new IllegalStateException(what + " failed", e.getCause());
    } catch (TimeoutException e) {
      throw new ApiException(
          ApiException.Reason.UNAVAILABLE,
          what + " did not respond within " + timeoutMillis + " ms; try again",
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw ApiException.shuttingDown(e);
    }
  }

  /** Like {@link #await(Future, long, String)}, for a call that enforces its own deadline. */
  public static <T> T await(Future<T> future, String what) {
    return await(future, Long.MAX_VALUE, what);
  }

  /** Sleeps. */
  public static void pause(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw ApiException.shuttingDown(e);
    }
  }
}
