package org.mesohub.segment;

import java.util.Arrays;
import java.util.List;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.QuantityIndex;

/** Which columns of a batch take the place of others by what is told later. */
final class Superseding {
  private Superseding() {}

  /**
   * Per column the positions of the others that supersede it.
   *
   * @see org.mesohub.observation.Column#supersedes
   */
  static int[][] of(List<ColumnVector> columns) {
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
