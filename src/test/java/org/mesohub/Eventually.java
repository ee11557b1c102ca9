package org.mesohub;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;

/** Waits for what happens in the background, by polling on the caller's thread. */
public final class Eventually {
  private static final Duration CONDITION_INTERVAL = Duration.ofMillis(5);

  /** An attempt usually sends a request. */
  private static final Duration ATTEMPT_INTERVAL = Duration.ofMillis(50);

  private Eventually() {}

  /** Waits until a condition holds. */
  public static void until(String what, Duration timeout, Callable<Boolean> condition) {
    polling(what, timeout, CONDITION_INTERVAL).until(condition);
  }

  /** Repeats an attempt until it neither fails an assertion nor throws the temporary exception. */
  public static <T> T get(
      String what, Duration timeout, Class<? extends Exception> temporary, Supplier<T> attempt) {
    var result = new AtomicReference<T>();
    try {
      polling(what, timeout, ATTEMPT_INTERVAL)
          .untilAsserted(() -> {
            try {
              result.set(attempt.get());
            } catch (RuntimeException e) {
              if (temporary.isInstance(e)) {
                throw new AssertionError(e.getMessage(), e);
              }
              throw e;
            }
          });
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(e.getMessage(), e);
    }
    return result.get();
  }

  /** Exceptions of other threads belong to the nodes under test, and do not end the wait. */
  private static ConditionFactory polling(String what, Duration timeout, Duration interval) {
    return Awaitility.await(what)
        .atMost(timeout)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(interval)
        .dontCatchUncaughtExceptions();
  }
}
