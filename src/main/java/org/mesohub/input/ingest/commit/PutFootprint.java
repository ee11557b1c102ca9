package org.mesohub.input.ingest.commit;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;

/**
 * The keys that a put may have, as a span of time for each station.
 *
 * @param stationDays an upper bound of the distinct pairs of station and day
 */
public record PutFootprint(Map<StationKey, Span> spans, int stationDays) {
  /**
   * Bounds a put's {@link PutShares} to about 16 KiB of the journal, and the selectors that revert
   * it to one log entry.
   */
  static final int STATION_DAYS_MAX = 4_096;

  /** Both ends are inclusive. */
  record Span(long firstMicros, long lastMicros) {}

  /** Returns a put's footprint, or null if the put must have a commit of its own. */
  public static @Nullable PutFootprint of(PutInfo info, PutRows put) {
    long stationDays = Math.min(put.rows(), info.stations() * info.days());
    if (put instanceof PutRows.Spilled
        || put.rows() == 0
        || stationDays > STATION_DAYS_MAX
        || info.options().dryRun()
        || put.withdrawals().replacesSource()) {
      return null;
    }
    ObservationBatch rows = put.inMemory();
    var first = new long[rows.stations().size()];
    var last = new long[first.length];
    Arrays.fill(first, Long.MAX_VALUE);
    Arrays.fill(last, Long.MIN_VALUE);
    for (int row = 0; row < rows.rows(); row++) {
      int station = rows.station()[row];
      first[station] = Math.min(first[station], rows.timeMicros()[row]);
      last[station] = Math.max(last[station], rows.timeMicros()[row]);
    }
    Map<StationKey, Span> spans = new HashMap<>();
    for (int station = 0; station < first.length; station++) {
      if (first[station] <= last[station]) {
        spans.put(rows.stations().get(station), new Span(first[station], last[station]));
      }
    }
    return new PutFootprint(spans, (int) stationDays);
  }
}
