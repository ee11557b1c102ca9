package org.mesohub.federation.legacy;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;

/**
 * The retry queue of keys whose rows a legacy peer was sent but did not store. One row can spoil a
 * whole put, so the batch shrinks when none was stored and grows when all were: rows that never
 * succeed cost little, and others arrive soon. Not thread-safe.
 */
final class RetryBacklog {
  private static final int BATCH_ROWS_MAX = 10_000;
  private static final int SHRINK_FACTOR = 8;
  private static final int GROWTH_FACTOR = 4;

  private record Key(StationKey station, long timeMicros) {}

  private final Set<Key> keys = new LinkedHashSet<>();
  private int batchRows = BATCH_ROWS_MAX;

  int size() {
    return keys.size();
  }

  /** Appends the keys of rows; keys that are already queued retain their position. */
  void add(ObservationBatch rows) {
    for (int row = 0; row < rows.rows(); row++) {
      keys.add(key(rows, row));
    }
  }

  private static Key key(ObservationBatch batch, int row) {
    return new Key(batch.stationAt(row), batch.timeMicros()[row]);
  }

  /** The keys to retry. They move to the tail, and count as failed until {@link #recordResult}. */
  ObservationBatch next() {
    List<Key> selected = keys.stream().limit(batchRows).toList();
    selected.forEach(keys::remove);
    keys.addAll(selected);
    batchRows = Math.max(1, selected.size() / SHRINK_FACTOR);
    Map<StationKey, Integer> numbers = new LinkedHashMap<>();
    var station = new int[selected.size()];
    var timeMicros = new long[selected.size()];
    for (int row = 0; row < station.length; row++) {
      Key key = selected.get(row);
      Integer number = numbers.putIfAbsent(key.station, numbers.size());
      station[row] = number == null ? numbers.size() - 1 : number;
      timeMicros[row] = key.timeMicros;
    }
    return new ObservationBatch(
        station.length, List.copyOf(numbers.keySet()), station, timeMicros, List.of());
  }

  /**
   * Records the result of a retry, and adapts the batch size.
   *
   * @param missing the tried rows that the peer still lacks
   */
  void recordResult(ObservationBatch tried, ObservationBatch missing) {
    for (int row = 0; row < tried.rows(); row++) {
      keys.remove(key(tried, row));
    }
    add(missing);
    if (missing.rows() == 0) {
      batchRows = Math.min(BATCH_ROWS_MAX, GROWTH_FACTOR * tried.rows());
    } else if (missing.rows() < tried.rows()) {
      batchRows = tried.rows();
    }
  }
}
