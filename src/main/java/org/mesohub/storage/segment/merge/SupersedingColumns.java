package org.mesohub.storage.segment.merge;

import java.util.Arrays;
import java.util.List;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.QuantityIndex;

/** Finds, for each column of a batch, the other columns whose later values supersede it. */
public final class SupersedingColumns {
  private SupersedingColumns() {}

  /**
   * Per column the positions of the others that supersede it.
   *
   * @see org.mesohub.observation.Column#supersedes
   */
  public static int[][] of(List<ColumnVector> columns) {
    var superseding = new int[columns.size()][];
    var index = QuantityIndex.of(columns);
    for (int i = 0; i < superseding.length; i++) {
      int older = i;
      superseding[i] =
          Arrays.stream(index.counterparts(columns.get(i).column()))
              .filter(newer -> newer != older)
              .toArray();
    }

    return superseding;
  }
}
