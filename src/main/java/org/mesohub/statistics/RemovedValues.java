package org.mesohub.statistics;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.query.Quality;

/** Counts the values of the requested variables that {@link Quality#FAILED_CHECKS} lists. */
final class RemovedValues {
  private final int position;

  /** What precedes the failed checks of each requested column in a cell. */
  private final List<String> labels;

  private ColumnVector.@Nullable Texts marks;
  private long[] times = {};
  private long count;

  RemovedValues(List<Column> header, Predicate<Column> requested) {
    this.position = header.indexOf(Quality.FAILED_CHECKS);
    this.labels =
        header.stream()
            .filter(requested)
            .map(column -> " " + VariableDictionary.label(column) + ":")
            .distinct()
            .toList();
  }

  void read(ObservationBatch batch) {
    var cells = position < 0 ? null : (ColumnVector.Texts) batch.columns().get(position);
    marks = cells == null || cells.dictionary().length == 0 ? null : cells;
    times = batch.timeMicros();
  }

  /** Whether the current batch may have any. */
  boolean isPossible() {
    return marks != null;
  }

  void add(int from, int to, TimeRange range) {
    ColumnVector.Texts cells = marks;
    for (int row = from; cells != null && row < to; row++) {
      if (cells.isPresent(row) && range.contains(times[row])) {
        String failed = " " + cells.dictionary()[cells.codes()[row]];
        count += labels.stream().filter(failed::contains).count();
      }
    }
  }

  long count() {
    return count;
  }
}
