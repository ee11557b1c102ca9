package org.mesohub.federation.peer;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.scan.Selection;

/**
 * Tracks the queries in flight to legacy (2018) peers, so that one that loops back can be
 * recognized. Thread-safe.
 */
public final class LegacyQueryTracker {
  /**
   * The queries in flight for one selection.
   *
   * @param finished completes when the last of them ends
   */
  private record InFlight(int count, Promise<Void> finished) {}

  private final Map<Selection, InFlight> inFlight = new HashMap<>();

  public synchronized void begin(Selection selection) {
    inFlight.merge(
        selection,
        new InFlight(1, Promise.promise()),
        (before, one) -> new InFlight(before.count + 1, before.finished));
  }

  /** Ends a query. If the last one failed, its waiters fail: it may have been waiting for them. */
  public void end(Selection selection, boolean succeeded) {
    InFlight last = decrement(selection);
    if (last != null && succeeded) {
      last.finished.complete();
    } else if (last != null) {
      last.finished.fail("the request got no response");
    }
  }

  /** Decrements a selection's count; returns its entry if that was the last query, else null. */
  private synchronized @Nullable InFlight decrement(Selection selection) {
    InFlight before = inFlight.remove(selection);
    if (before == null || before.count == 1) {
      return before;
    }
    inFlight.put(selection, new InFlight(before.count - 1, before.finished));
    return null;
  }

  /** Completes, on any thread, once a selection has no query in flight; fails if the last did. */
  public synchronized Future<Void> whenFinished(Selection selection) {
    InFlight queries = inFlight.get(selection);
    return queries == null ? Future.succeededFuture() : queries.finished.future();
  }
}
