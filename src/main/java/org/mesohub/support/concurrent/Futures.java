package org.mesohub.support.concurrent;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Combinators that Vert.x futures lack. */
public final class Futures {
  private Futures() {}

  /** The future of an action, or a failed one if the action throws. */
  public static <T extends @Nullable Object> Future<T> attempt(Supplier<Future<T>> action) {
    try {
      return action.get();
    } catch (RuntimeException e) {
      return Future.failedFuture(e);
    }
  }

  /** An action that starts a task, unless its last run has not ended. For one thread. */
  public static Runnable oneAtATime(Supplier<Future<?>> task) {
    return new Runnable() {
      private Future<?> last = Future.succeededFuture();

      @Override
      public void run() {
        if (last.isComplete()) {
          last = task.get();
        }
      }
    };
  }

  /** Runs a step for each part in turn, and stops at the first failure. */
  public static <T> Future<Void> oneByOne(List<T> parts, Function<T, Future<Void>> step) {
    Future<Void> done = Future.succeededFuture();
    for (T part : parts) {
      done = done.compose(ended -> step.apply(part));
    }
    return done;
  }
}
