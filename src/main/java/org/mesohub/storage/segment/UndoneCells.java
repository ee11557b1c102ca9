package org.mesohub.storage.segment;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.storage.segment.diff.StatedCell;

/**
 * Finds the corrections that were stored after their time, and that a source has meanwhile undone
 * by repeating itself; see {@link RepeatRule}. For one thread.
 */
public final class UndoneCells {
  private final VersionBatch late;
  private final UnaryOperator<String> names;
  private final Map<Column, BitSet> undone = new HashMap<>();
  private final BitSet rows = new BitSet();

  /**
   * @param late stored versions, with their origin times
   * @param names gives a source the name that its sender gave it
   */
  public UndoneCells(VersionBatch late, UnaryOperator<String> names) {
    this.late = late;
    this.names = names;
  }

  /** Examines one version. */
  public void examine(int row, RowHistory history) {
    var rule = new RepeatRule(history, names);
    Origin origin = late.originAt(row);
    for (ColumnVector cells : late.rows().columns()) {
      if (cells.states()[row] != CellState.ABSENT
          && history.stored(cells.column()).stream()
              .filter(one -> isVersion(one, origin) && one.column().equals(cells.column()))
              .anyMatch(rule::isUndone)) {
        undone.computeIfAbsent(cells.column(), added -> new BitSet()).set(row);
        rows.set(row);
      }
    }
  }

  private static boolean isVersion(StatedCell stored, Origin origin) {
    return !stored.isDeleted()
        && origin.cluster().isEmpty()
        && stored.origin().source().equals(origin.source())
        && stored.origin().originTimeMicros() == origin.originTimeMicros();
  }

  /** The undone cells as versions of a time; null for none. */
  public @Nullable VersionBatch at(long timeMicros) {
    var none = new BitSet();
    var all =
        new VersionBatch(
            Batches.withoutCells(
                late.rows(), column -> row -> !undone.getOrDefault(column, none).get(row)),
            late.origins().stream().map(one -> one.rewritten(timeMicros)).toList(),
            late.origin());
    return rows.isEmpty() ? null : Batches.gather(all, rows.stream().toArray(), rows.cardinality());
  }
}
