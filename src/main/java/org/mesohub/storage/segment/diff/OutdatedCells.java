package org.mesohub.storage.segment.diff;

import static org.mesohub.storage.segment.ShownCells.NONE;

import org.mesohub.observation.CellState;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.CorrectionNumber;
import org.mesohub.storage.segment.ShownCells;
import org.mesohub.storage.segment.vector.KeyGroups;

/**
 * Omits the incoming cells that would overwrite a row with a higher {@link CorrectionNumber}. Cells
 * that such a row lacks are kept, because several BUFR messages can contribute to one row.
 */
public final class OutdatedCells {
  private final Revision revision;
  private final boolean replacesSource;

  public OutdatedCells(Revision revision, boolean replacesSource) {
    this.revision = revision;
    this.replacesSource = replacesSource;
  }

  /** Compares each incoming row with the earlier incoming rows of its key. */
  public void reviseAmongIncoming() {
    KeyGroups groups = revision.groups();
    for (int group = 0; group < groups.count(); group++) {
      int latestRow = groups.start(group);
      for (int row = latestRow + 1; row < groups.end(group); row++) {
        if (revision.correction(row) >= revision.correction(latestRow)) {
          latestRow = row;
          continue;
        }
        for (ColumnVector cells : revision.original().columns()) {
          if (cells.states()[latestRow] != CellState.ABSENT) {
            revision.omit(row, cells.column());
          }
        }
      }
    }
  }

  /** Compares the rows of an incoming group with the stored row of their key. */
  public void revise(int group, String source, ShownCells stored, int key) {
    int numbers = stored.position(CorrectionNumber.COLUMN);
    int version = stored.versionWithValue(numbers, key);
    if (version == NONE || (replacesSource && stored.isFrom(version, source))) {
      return;
    }
    int correction = CorrectionNumber.of(stored.columns().get(numbers), version);
    for (int row = revision.groups().start(group); row < revision.groups().end(group); row++) {
      if (revision.correction(row) >= correction) {
        continue;
      }
      for (ColumnVector cells : revision.original().columns()) {
        if (stored.version(stored.position(cells.column()), key) != NONE) {
          revision.omit(row, cells.column());
        }
      }
    }
  }
}
