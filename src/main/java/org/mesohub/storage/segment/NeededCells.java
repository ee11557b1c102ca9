package org.mesohub.storage.segment;

import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;

/** Tells the cells that a rule needs, if only as missing. */
public interface NeededCells {
  NeededCells NONE = (rows, row, column) -> false;

  boolean has(ObservationBatch rows, int row, Column column);
}
