package org.mesohub.storage.segment;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.storage.segment.merge.SupersedingColumns;
import org.mesohub.storage.segment.vector.KeyGroups;

/**
 * The cells that a replacement has taken back. It withdraws a cell by a missing mark with that
 * cell's source and origin time. The mark therefore ranks directly above the cell, and below the
 * later cells of other sources. It voids all that its source had said about the cell until then.
 */
public final class WithdrawnCells {
  private final VersionBatch versions;
  private final List<ColumnVector> columns;
  private final Map<Column, BitSet> voided = new HashMap<>();

  /** The versions with a voided cell. */
  private final BitSet touched = new BitSet();

  private WithdrawnCells(VersionBatch versions) {
    this.versions = versions;
    this.columns = versions.rows().columns();
  }

  /**
   * Removes the withdrawn cells and their marks, and the versions that have no other cell.
   *
   * @param versions existing versions with resolved origins, every key complete
   */
  public static VersionBatch without(VersionBatch versions) {
    KeyGroups groups = KeyGroups.of(versions.rows());
    return groups.count() == versions.rows().rows()
        ? versions
        : new WithdrawnCells(versions).remaining(groups);
  }

  private VersionBatch remaining(KeyGroups groups) {
    int[][] superseding = SupersedingColumns.of(columns);
    for (int c = 0; c < superseding.length; c++) {
      int[] hiding = IntStream.concat(IntStream.of(c), Arrays.stream(superseding[c])).toArray();
      var cells = new BitSet();
      for (int group = 0; group < groups.count(); group++) {
        for (int other : hiding) {
          find(c, columns.get(other).states(), groups.start(group), groups.end(group), cells);
        }
      }
      voided.put(columns.get(c).column(), cells);
      touched.or(cells);
    }
    if (touched.isEmpty()) {
      return versions;
    }
    var rest =
        new VersionBatch(
            Batches.withoutCells(
                versions.rows(), column -> voided.getOrDefault(column, touched)::get),
            versions.origins(),
            versions.origin());
    int[] kept =
        IntStream.range(0, rest.rows().rows())
            .filter(row ->
                !touched.get(row)
                    || rest.rows().columns().stream()
                        .anyMatch(cells -> cells.states()[row] != CellState.ABSENT))
            .toArray();
    return Batches.gather(rest, kept, kept.length);
  }

  /** Notes the cells of a column that are voided by the marks among one key's versions. */
  private void find(int column, byte[] marks, int from, int to, BitSet cells) {
    byte[] states = columns.get(column).states();
    for (int mark = from + 1; mark < to; mark++) {
      if (isMark(marks, from, mark)) {
        for (int row = from; row <= mark; row++) {
          if (states[row] != CellState.ABSENT && compare(row, mark) <= 0) {
            cells.set(row);
          }
        }
      }
    }
  }

  private boolean isMark(byte[] states, int from, int row) {
    return states[row] == CellState.MISSING
        && IntStream.range(from, row)
            .anyMatch(cell -> states[cell] != CellState.ABSENT && compare(cell, row) == 0);
  }

  /** Orders two versions of one source by their origin times; positive for different sources. */
  private int compare(int row, int mark) {
    Origin a = versions.originAt(row);
    Origin b = versions.originAt(mark);
    return a.source().equals(b.source()) && a.cluster().equals(b.cluster())
        ? Long.compare(a.originTimeMicros(), b.originTimeMicros())
        : 1;
  }
}
