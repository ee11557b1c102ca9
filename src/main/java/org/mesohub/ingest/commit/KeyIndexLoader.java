package org.mesohub.ingest.commit;

import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.mesohub.concurrent.Threads;
import org.mesohub.observation.Day;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the key index of large days in the background, one day at a time, on a thread that no put
 * waits for. Its duty cycle is at most 10 %, as days that do not fit in the index together are
 * requested over and over. Thread-safe.
 */
final class KeyIndexLoader {
  private static final Logger LOG = LoggerFactory.getLogger(KeyIndexLoader.class);

  /** How much longer than the work before it a rest is. */
  private static final int REST_TIMES = 9;

  private final Consumer<Day> learning;
  private final LongSupplier nanoTime;
  private boolean busy;
  private long restedNanos;

  /**
   * @param learning reads a day; blocks
   */
  KeyIndexLoader(Consumer<Day> learning, LongSupplier nanoTime) {
    this.learning = learning;
    this.nanoTime = nanoTime;
    this.restedNanos = nanoTime.getAsLong();
  }

  /** Begins with a day, unless it works or rests: the next put to that day wants it again. */
  synchronized void want(Day day) {
    if (!busy && nanoTime.getAsLong() - restedNanos >= 0) {
      Threads.daemon("mesohub-learn", () -> learn(day)).start();
      busy = true;
    }
  }

  synchronized boolean isBusy() {
    return busy;
  }

  private void learn(Day day) {
    long begin = nanoTime.getAsLong();
    try {
      learning.accept(day);
    } catch (RuntimeException e) {
      LOG.warn(
          "the key index of {} could not be loaded; small puts to that day will be slower", day, e);
    } finally {
      rest(begin);
    }
  }

  private synchronized void rest(long beginNanos) {
    long now = nanoTime.getAsLong();
    restedNanos = now + REST_TIMES * (now - beginNanos);
    busy = false;
  }
}
