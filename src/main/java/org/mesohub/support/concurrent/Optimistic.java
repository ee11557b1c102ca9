package org.mesohub.support.concurrent;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The retry loop of optimistic concurrency control: read, propose, and repeat on a conflict. */
public final class Optimistic {
  /** Attempts after which a writer reports contention. */
  public static final int ATTEMPTS_MAX = 8;

  private Optimistic() {}

  /** Repeats an attempt that returns false on a conflict; false if all attempts conflicted. */
  public static boolean retry(BooleanSupplier attempt) {
    return retry(ATTEMPTS_MAX, number -> attempt.getAsBoolean() ? true : null).isPresent();
  }

  /**
   * Repeats an attempt that returns null on a conflict; empty if all attempts conflicted.
   *
   * @param attempt receives its number, from 0
   */
  public static <T> Optional<T> retry(int attemptsMax, IntFunction<@Nullable T> attempt) {
    for (int number = 0; number < attemptsMax; number++) {
      T result = attempt.apply(number);
      if (result != null) {
        return Optional.of(result);
      }
    }
    return Optional.empty();
  }
}
