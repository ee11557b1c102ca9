package org.mesohub.query.local;

import java.util.concurrent.TimeUnit;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;

/**
 * Distinguishes a bulk load from a live feed: a load adds many rows to past days, or keeps a put
 * running without a pause. Thread-safe.
 */
final class LoadDetector {
  /** A load ends this long after its last sign. */
  static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The change of past days within {@link #QUIET_NANOS} that makes a load. */
  static final int ROWS_MIN = 5_000;

  private long epoch = -1;
  private long rows;
  private long baseRows;
  private long baseNanos;
  private long idleNanos;
  private long endNanos;

  /** Takes a sample; to be called several times a second. */
  synchronized boolean isLoading(CatalogueState at, boolean putsRun, long nanos) {
    if (epoch < 0) {
      baseRows = pastRows(at);
      baseNanos = nanos;
      idleNanos = nanos;
      endNanos = nanos;
    }
    if (at.runsEpoch() != epoch) {
      epoch = at.runsEpoch();
      rows = pastRows(at);
    }
    idleNanos = putsRun ? idleNanos : nanos;
    boolean grew = Math.abs(rows - baseRows) >= ROWS_MIN;
    if (grew || nanos - idleNanos >= QUIET_NANOS) {
      endNanos = nanos + QUIET_NANOS;
    }
    if (grew || nanos - baseNanos >= QUIET_NANOS) {
      baseRows = rows;
      baseNanos = nanos;
    }
    return endNanos - nanos > 0;
  }

  private static long pastRows(CatalogueState at) {
    long sum = 0;
    var yesterday = new Day(Day.epochDayOf(at.timeMicros()) - 1);
    for (DayEntry day : at.days().headMap(yesterday).values()) {
      sum += day.rows();
    }
    return sum;
  }
}
