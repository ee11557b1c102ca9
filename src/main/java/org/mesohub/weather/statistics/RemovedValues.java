package org.mesohub.weather.statistics;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.ValueMark;
import org.mesohub.storage.scan.aggregate.RunBounds;

/** Counts the removed values of the requested variables, from {@link Quality#FAILED_CHECKS}. */
final class RemovedValues {
  private final int position;

  private final Set<String> labels;
  private final boolean onlyBad;

  /** By code of the marks; -1 until it is needed. */
  private int[] counts = {};

  private ColumnVector.@Nullable Texts marks;
  private long[] times = {};
  private long count;

  /**
   * @param onlyBad whether the values that fail an automatic check are kept
   */
  RemovedValues(List<Column> header, Predicate<Column> requested, boolean onlyBad) {
    this.onlyBad = onlyBad;
    this.position = header.indexOf(Quality.FAILED_CHECKS);
    this.labels =
        header.stream()
            .filter(requested)
            .map(VariableDictionary::label)
            .collect(Collectors.toSet());
  }

  void read(ObservationBatch batch) {
    var cells = position < 0 ? null : (ColumnVector.Texts) batch.columns().get(position);
    marks = cells == null || cells.dictionary().length == 0 ? null : cells;
    times = batch.timeMicros();
    counts = new int[cells == null ? 0 : cells.dictionary().length];
    Arrays.fill(counts, -1);
  }

  /** Whether the current batch may have any. */
  boolean isPossible() {
    return marks != null;
  }

  void add(int from, int to, TimeRange range) {
    ColumnVector.Texts cells = marks;
    for (int row = from; cells != null && row < to; row++) {
      if (!cells.isPresent(row)) {
        row = RunBounds.end(cells.states(), row, to) - 1;
      } else if (range.contains(times[row])) {
        int code = cells.codes()[row];
        counts[code] = counts[code] < 0 ? labels(cells.dictionary()[code]).size() : counts[code];
        count += counts[code];
      }
    }
  }

  /** Those of the requested values that a cell marks as removed. */
  List<String> labels(String cell) {
    return ValueMark.parse(cell).stream()
        .filter(mark ->
            onlyBad ? mark.has(ValueMark.BAD) || mark.has(ValueMark.UNADJUSTABLE) : mark.isFailed())
        .map(ValueMark::label)
        .filter(labels::contains)
        .distinct()
        .toList();
  }

  long count() {
    return count;
  }
}
