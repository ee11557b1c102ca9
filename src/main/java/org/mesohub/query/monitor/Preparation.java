package org.mesohub.query.monitor;

import java.util.concurrent.TimeUnit;
import org.mesohub.observation.Day;
import org.mesohub.observation.Horizon;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.Selection;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.weather.statistics.precipitation.Reports;

/**
 * Decides when the state of the stations is updated without a request: where there are so many
 * recent rows that a first request would be slow. Used by one thread.
 */
final class Preparation {
  /** Fewer rows are read quickly enough on demand. */
  static final long ROWS_MIN = 100_000;

  /** Shorter than the time after which an unused state is freed. */
  static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(30);

  private static final long HEAP_BYTES_PER_STATION = 4_096;

  /** Limits the chunks that the list of stations reads unasked. */
  private static final long HEAP_BYTES_PER_ROW = 2;

  private long commitSeen = -1;
  private long rowsDone;
  private long doneNanos;

  /**
   * Called at intervals. Never true while commits arrive between the calls.
   *
   * @param rows see {@link #recentRows}
   */
  boolean isDue(long commit, long rows, long nanos) {
    boolean quiet = commit == commitSeen;
    commitSeen = commit;
    return quiet
        && rows >= ROWS_MIN
        && (Math.abs(rows - rowsDone) >= ROWS_MIN || nanos - doneNanos >= REPEAT_NANOS);
  }

  /** Notes an update, or an attempt. */
  void done(long rows, long nanos) {
    rowsDone = rows;
    doneNanos = nanos;
  }

  /** The rows of the UTC days that today's figures read. */
  static long recentRows(CatalogueState state, long nowMicros) {
    TimeRange recent = recent(nowMicros);
    return state.daysBetween(recent.firstDay(), recent.lastDay()).stream()
        .mapToLong(day -> day.getValue().rows())
        .sum();
  }

  private static TimeRange recent(long nowMicros) {
    return new TimeRange(Day.of(nowMicros - Reports.MARGIN).startMicros(), Horizon.at(nowMicros));
  }

  /** Whether a heap has room for the state. The cheaper tests keep the later ones within it. */
  static boolean fits(PinnedReads snapshot, long nowMicros, long heapBytes) {
    long stationsMax = HeapPlan.PREPARED.of(heapBytes) / HEAP_BYTES_PER_STATION;
    return snapshot.state().rows() <= heapBytes / HEAP_BYTES_PER_ROW
        && snapshot.hasAtMost(stationsMax, recent(nowMicros))
        && snapshot.directory().apply(snapshot.state(), Selection.ALL).stations().size()
            <= stationsMax;
  }
}
