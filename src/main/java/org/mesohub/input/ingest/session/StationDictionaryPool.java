package org.mesohub.input.ingest.session;

import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.Deque;
import org.mesohub.format.KnownStations;

/**
 * A pool of station dictionaries that the readers of large puts reuse, as the same stations report
 * every hour. It is emptied after a while without puts, so that an idle node holds none.
 * Thread-safe.
 */
public final class StationDictionaryPool {
  /** Most idle dictionaries: the concurrent puts of a typical client, plus a margin. */
  private static final int POOLED_MAX = 4;

  /** Most spellings in a dictionary that returns to the pool: about 10 MB. */
  private static final int SPELLINGS_MAX = 1 << 16;

  private static final long IDLE_MS = 20_000;

  private final Vertx vertx;
  private final Deque<KnownStations> free = new ArrayDeque<>();
  private boolean timerSet;
  private boolean used;

  public StationDictionaryPool(Vertx vertx) {
    this.vertx = vertx;
  }

  /** Returns a dictionary for the exclusive use of one put; releasing it is optional. */
  synchronized KnownStations acquire(String defaultNetwork) {
    used = true;
    for (KnownStations dictionary : free) {
      if (dictionary.defaultNetwork().equals(defaultNetwork)) {
        free.remove(dictionary);
        return dictionary;
      }
    }
    return KnownStations.lasting(defaultNetwork);
  }

  /** Returns a dictionary to the pool; no reader may still use it. */
  synchronized void release(KnownStations dictionary) {
    used = true;
    if (dictionary.size() > SPELLINGS_MAX) {
      return;
    }
    free.addFirst(dictionary);
    if (free.size() > POOLED_MAX) {
      free.removeLast();
    }
    if (!timerSet) {
      timerSet = true;
      vertx.setTimer(IDLE_MS, timer -> clearIfIdle());
    }
  }

  private synchronized void clearIfIdle() {
    if (!used) {
      free.clear();
    }
    used = false;
    timerSet = !free.isEmpty();
    if (timerSet) {
      vertx.setTimer(IDLE_MS, timer -> clearIfIdle());
    }
  }
}
