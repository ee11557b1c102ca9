package org.mesohub.storage.scan;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.decode.StoredKeyScan;
import org.mesohub.storage.scan.plan.KeyFingerprints;

/**
 * The write set of a put: its hashed keys by day, for detecting conflicts with concurrent commits.
 * Of very many keys it keeps those of the latest days, where other puts go. Not thread-safe.
 */
public final class PutKeys {
  /** Keys that are kept of one put, 8 bytes each. */
  private static final int KEYS_MAX = 1 << 20;

  /** Hashes of a day, ascending once they are asked for. */
  static final class OfDay {
    private long[] hashes = new long[4];
    private int count;
    private boolean sorted;
    private long latestMicros = Long.MIN_VALUE;

    private void add(long hash) {
      if (count == hashes.length) {
        hashes = Arrays.copyOf(hashes, 2 * count);
      }
      hashes[count++] = hash;
      sorted = false;
    }

    private boolean has(long hash) {
      if (!sorted) {
        Arrays.sort(hashes, 0, count);
        sorted = true;
      }
      return Arrays.binarySearch(hashes, 0, count, hash) >= 0;
    }

    int count() {
      return count;
    }

    long latestMicros() {
      return latestMicros;
    }

    long hash(int index) {
      return hashes[index];
    }
  }

  private final int keysMax;
  private final TreeMap<Integer, OfDay> days = new TreeMap<>();
  private int keys;

  /** Days up to this one were too many. */
  private int leftOut = Integer.MIN_VALUE;

  public PutKeys() {
    this(KEYS_MAX);
  }

  PutKeys(int keysMax) {
    this.keysMax = keysMax;
  }

  public void add(ObservationBatch rows) {
    long dayEnd = Long.MIN_VALUE;
    long dayStart = Long.MAX_VALUE;
    OfDay ofDay = null;
    for (int row = 0; row < rows.rows(); row++) {
      long time = rows.timeMicros()[row];
      if (time < dayStart || time >= dayEnd) {
        Day day = Day.of(time);
        dayStart = day.startMicros();
        dayEnd = day.endMicros();
        ofDay =
            day.epochDay() <= leftOut
                ? null
                : days.computeIfAbsent(day.epochDay(), d -> new OfDay());
      }
      if (ofDay != null) {
        ofDay.add(KeyFingerprints.hash(rows.stationAt(row), time));
        ofDay.latestMicros = Math.max(ofDay.latestMicros, time);
        keys++;
      }
    }
    while (keys > keysMax) {
      Map.Entry<Integer, OfDay> oldest = days.pollFirstEntry();
      keys -= oldest.getValue().count;
      leftOut = oldest.getKey();
    }
  }

  Map<Integer, OfDay> byDay() {
    return days;
  }

  /**
   * Hashes of those keys that may have been stored in some days after a commit; reads what was
   * stored since. Null when that is beyond a limit, or the keys of a day were not kept.
   *
   * @param rowsMax rows that are read at most, of all days
   * @param touchedMax keys that are told at most
   */
  public @Nullable Set<Long> touched(
      QueryEngine engine,
      CatalogueState now,
      List<Day> stored,
      long after,
      long rowsMax,
      int touchedMax) {
    var touched = new HashSet<Long>();
    var left = new long[] {rowsMax};
    for (Day day : stored) {
      OfDay ofDay = days.get(day.epochDay());
      if (ofDay == null) {
        return null;
      }
      StoredKeyScan.Visitor note =
          (station, time) -> {
            long hash = KeyFingerprints.hash(station, time);
            if (ofDay.has(hash)) {
              touched.add(hash);
            }
            return --left[0] >= 0 && touched.size() <= touchedMax;
          };
      if (!engine.storedReads().keys().forEach(now, day, after, note)) {
        return null;
      }
    }
    return touched;
  }
}
