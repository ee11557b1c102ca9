package org.mesohub.observation.rules;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Drift;

/**
 * An adjustment of one column over time. A drift changes each row as the constant {@link
 * Adjustment} of its time would. Immutable.
 */
final class TimedAdjustment {
  private final Adjustment first;
  private final Adjustment last;
  private final Drift.@Nullable Line line;

  /** Throws {@link IllegalArgumentException} if the column's unit is of another quantity. */
  TimedAdjustment(Change.Adjust rule, Column column) {
    Drift drift = rule.drift();
    this.first = new Adjustment(rule, column);
    this.last = drift == null ? first : first.by(drift.end());
    this.line = drift == null ? null : drift.line(rule.amount());
  }

  /** Equal for adjustments that change the column's values alike. */
  Object effect() {
    return line == null ? first.effect() : List.of(first.effect(), last.effect(), line.span());
  }

  Bounds apply(Bounds before) {
    return line == null ? first.apply(before) : first.apply(before).union(last.apply(before));
  }

  /** Adjusts the values of some rows in place. */
  void apply(ColumnVector cells, long[] times, int from, int to) {
    if (line == null) {
      first.apply(cells, from, to);
      return;
    }
    for (int start = from, end; start < to; start = end) {
      long digits = line.digitsAt(times[start]);
      for (end = start + 1; end < to && line.digitsAt(times[end]) == digits; ) {
        end++;
      }
      first.by(line.amountAt(times[start])).apply(cells, start, end);
    }
  }
}
