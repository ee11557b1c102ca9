package org.mesohub.input.ingest.commit;

import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.mesohub.observation.Day;
import org.mesohub.support.concurrent.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the key index of large days in the background, one day at a time, on a thread that no put
 * waits for. Its duty cycle is at most 10 %, as days that do not fit in the index together are
 * requested over and over. Thread-safe.
 */
final class KeyIndexLoader {
  private static final Logger LOG = LoggerFactory.getLogger(KeyIndexLoader.class);

  /** Length of the pause after a load, as a multiple of the load's duration. */
  private static final int PAUSE_FACTOR = 9;

  private final Consumer<Day> loader;
  private final LongSupplier nanoTime;
  private boolean busy;
  private long nextStartNanos;

  /**
   * @param loader loads a day's key index; blocks
   */
  KeyIndexLoader(Consumer<Day> loader, LongSupplier nanoTime) {
    this.loader = loader;
    this.nanoTime = nanoTime;
    this.nextStartNanos = nanoTime.getAsLong();
  }

  /**
   * Starts loading a day. Ignored during a load or the pause after it; the next put to that day
   * repeats the request.
   */
  synchronized void request(Day day) {
    if (!busy && nanoTime.getAsLong() - nextStartNanos >= 0) {
      Threads.daemon("mesohub-learn", () -> load(day)).start();
      busy = true;
    }
  }

  synchronized boolean isBusy() {
    return busy;
  }

  private void load(Day day) {
    long begin = nanoTime.getAsLong();
    try {
      loader.accept(day);
    } catch (RuntimeException e) {
      LOG.warn(
          "the key index of {} could not be loaded; small puts to that day will be slower", day, e);
    } finally {
      finishLoad(begin);
    }
  }

  private synchronized void finishLoad(long beginNanos) {
    long now = nanoTime.getAsLong();
    nextStartNanos = now + PAUSE_FACTOR * (now - beginNanos);
    busy = false;
  }
}
