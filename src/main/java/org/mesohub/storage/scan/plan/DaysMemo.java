package org.mesohub.storage.scan.plan;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.mesohub.storage.catalog.CatalogueState;

/**
 * Memoizes values that depend only on a key and on the days of the catalogue, for the state seen
 * last. Thread-safe.
 */
final class DaysMemo<K, V> {
  private final int entriesMax;

  /** Compared by identity: a new state shares the days unless they changed. */
  private WeakReference<Object> days = new WeakReference<>(new Object());

  private Map<K, V> values = new ConcurrentHashMap<>();

  DaysMemo(int entriesMax) {
    this.entriesMax = entriesMax;
  }

  /** The values for a state, to which the caller may add one. */
  synchronized Map<K, V> of(CatalogueState at) {
    if (!days.refersTo(at.days()) || values.size() >= entriesMax) {
      days = new WeakReference<>(at.days());
      values = new ConcurrentHashMap<>();
    }
    return values;
  }
}
