package org.mesohub.storage.scan.result;

import java.util.TreeMap;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;

/** Selects the latest row of each station in a batch. */
public final class LatestRows {
  private LatestRows() {}

  /** Positions of the latest rows in the order of their stations. */
  public static int[] of(ObservationBatch rows) {
    var latest = new TreeMap<StationKey, Integer>();
    for (int row = 0; row < rows.rows(); row++) {
      latest.merge(
          rows.stationAt(row),
          row,
          (before, now) -> rows.timeMicros()[now] > rows.timeMicros()[before] ? now : before);
    }
    return latest.values().stream().mapToInt(Integer::intValue).toArray();
  }
}
