package org.mesohub.storage.scan;

import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.scan.AnswerMerge.Order;
import org.mesohub.storage.segment.RowKey;

/**
 * Resumes an interrupted result from a replacement: returns the rows after the last one consumed,
 * aligned to the original columns. Used by one thread at a time.
 */
public final class AnswerRest {
  private final Order order;
  private final List<Column> columns;
  private final int[] positions;
  private final boolean versions;
  private @Nullable RowKey after;

  /** The same for a {@link VersionRead}: the last key is repeated, as it may have more versions. */
  public AnswerRest(
      Order order,
      List<Column> columns,
      List<Column> of,
      @Nullable RowKey after,
      boolean versions) {
    this.versions = versions;
    this.order = order;
    this.columns = columns;
    this.positions = AnswerBatch.positions(columns, of);
    this.after = after;
  }

  /** Whether everything that an answer may tell has a column in the one before. */
  public static boolean fits(List<Column> columns, List<Column> of) {
    return new HashSet<>(columns).containsAll(of);
  }

  /** The rows of the next batch that are still wanted; null: none. */
  public @Nullable AnswerBatch of(AnswerBatch batch) {
    int first = first(batch.rows());
    if (first == batch.rows().rows()) {
      return null;
    }
    after = null; // rows ascend
    return batch.part(first, batch.rows().rows()).align(columns, positions);
  }

  private int first(ObservationBatch rows) {
    RowKey last = after;
    int first = 0;
    while (last != null && first < rows.rows() && !isAfter(rows, first, last)) {
      first++;
    }
    return first;
  }

  private boolean isAfter(ObservationBatch rows, int row, RowKey last) {
    int comparison =
        order == Order.STATIONS
            ? rows.stationAt(row).compareTo(last.station())
            : new RowKey(rows.stationAt(row), rows.timeMicros()[row]).compareTo(last);
    return versions ? comparison >= 0 : comparison > 0;
  }
}
