package org.mesohub.api;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.scan.AnswerBatch;

/** Loops over the batches of a result. The given functions run on workers, one batch at a time. */
public final class ResultDrain {
  private ResultDrain() {}

  /** Consumes every batch, and closes the result whatever the outcome. */
  public static Future<AnswerStream> into(AnswerStream result, Consumer<AnswerBatch> consumer) {
    return through(
        result,
        batch -> {
          consumer.accept(batch);
          return true;
        });
  }

  /**
   * Applies {@code step}, which the result sees unwrapped, to every batch and closes the result.
   */
  public static Future<AnswerStream> through(
      AnswerStream result, Function<AnswerBatch, Boolean> step) {
    return Future.<@Nullable Boolean>future(end -> read(result, step, value -> false, end))
        .andThen(done -> result.close())
        .map(result);
  }

  /** Reads until {@code step} returns a value, and leaves the result open; null at its end. */
  public static <T> Future<@Nullable T> first(
      AnswerStream result, Function<AnswerBatch, Optional<T>> step) {
    return Future.<@Nullable Optional<T>>future(end -> read(result, step, Optional::isPresent, end))
        .map(value -> value == null ? null : value.get());
  }

  /** Loops by callback, since composing would nest one future per batch. */
  private static <T> void read(
      AnswerStream result,
      Function<AnswerBatch, T> step,
      Predicate<T> stop,
      Promise<@Nullable T> end) {
    result
        .next(step)
        .onComplete(
            value -> {
              if (value == null || stop.test(value)) {
                end.complete(value);
              } else {
                read(result, step, stop, end);
              }
            },
            end::fail);
  }

  /** The failure of a result that was closed early, which must not look like its end. */
  public static ApiException cancelled() {
    return ApiException.unavailable("the request was cancelled");
  }
}
