package org.mesohub.query.filter;

import org.mesohub.observation.Column;

/** Bounds on the cells of some rows, known without decoding them. */
public interface ZoneMap {
  /** Whether every cell of a column is absent. */
  boolean isAbsent(Column column);

  /** Whether every row surely has a value. */
  boolean isFull(Column column);

  /** Lower bound of the numbers; NaN when there is none. */
  double min(Column column);

  /** Upper bound of the numbers; NaN when there is none. */
  double max(Column column);
}
