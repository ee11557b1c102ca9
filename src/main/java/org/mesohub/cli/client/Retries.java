package org.mesohub.cli.client;

import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.support.concurrent.Backoff;

/**
 * Retries a call that carries an idempotency key until its outcome is known, with a limit on
 * attempts without progress. Used by one thread.
 */
public final class Retries {

  private final int retriesMax;
  private final Consumer<String> tell;
  private final LongConsumer sleep;
  private final Runnable moveOn;
  private int failures;
  private final Backoff backoffMs = new Backoff(250, 8_000);

  /**
   * @param retriesMax attempts after the first, or after the last that came further
   * @param moveOn turns to the next node, if there are several, before each further attempt
   * @param tell takes a word to people before each wait
   * @param sleep waits for milliseconds
   */
  public Retries(int retriesMax, Runnable moveOn, Consumer<String> tell, LongConsumer sleep) {
    this.retriesMax = retriesMax;
    this.moveOn = moveOn;
    this.tell = tell;
    this.sleep = sleep;
  }

  /** Counts anew: the attempt that runs now has come further than those before. */
  public void progressed() {
    failures = 0;
    backoffMs.reset();
  }

  public static void sleep(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      throw CliException.interrupted();
    }
  }

  /**
   * One attempt; must be safe to repeat after any {@link CallException} whose kind is retryable.
   */
  public interface Attempt<T, E extends Exception> {
    T run() throws E;
  }

  /**
   * The result of the first attempt that succeeds. When all fail, and one of them may have taken
   * effect, the failure is indeterminate whatever the last one said, unless the node refused, which
   * it does only knowing the token.
   */
  public <T, E extends Exception> T run(Attempt<T, E> attempt) throws E {
    return run(attempt, false);
  }

  /**
   * @param inDoubt whether an attempt that was made elsewhere may have taken effect
   */
  public <T, E extends Exception> T run(Attempt<T, E> attempt, boolean inDoubt) throws E {
    boolean mayHaveHappened = inDoubt;
    progressed();
    while (true) {
      try {
        return attempt.run();
      } catch (CallException e) {
        mayHaveHappened |= e.kind() == CallException.Kind.INDETERMINATE;
        if (!e.kind().retryable()) {
          throw e;
        }
        if (++failures > retriesMax) {
          throw mayHaveHappened && e.kind() != CallException.Kind.INDETERMINATE
              ? new CallException(
                  CallException.Kind.INDETERMINATE,
                  e.status(),
                  e.getMessage() + "; an earlier attempt may have been stored")
              : e;
        }
        long wait = backoffMs.next();
        tell.accept(e.getMessage() + "; trying again in " + wait + " ms");
        if (e.kind() != CallException.Kind.UNREACHABLE) {
          moveOn.run(); // a node that cannot be reached was left already
        }
        sleep.accept(wait);
      }
    }
  }
}
