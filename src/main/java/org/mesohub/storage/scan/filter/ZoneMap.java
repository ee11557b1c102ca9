package org.mesohub.storage.scan.filter;

import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.rules.Bounds;
import org.mesohub.observation.rules.Rules;

/** Bounds on the cells of some rows, known without decoding them. */
public interface ZoneMap {
  /** The station of all rows; null if they may have several. */
  default @Nullable StationKey onlyStation() {
    return null;
  }

  /** Whether every cell of a column is absent. */
  boolean isAbsent(Column column);

  /** Whether every row surely has a value. */
  boolean isFull(Column column);

  /** Lower bound of the numbers; NaN when there is none. */
  double min(Column column);

  /** Upper bound of the numbers; NaN when there is none. */
  double max(Column column);

  /** Bounds of the numbers after some rules, given those of a column that has numbers. */
  Bounds reviewed(Bounds stored, Column column, Rules rules);
}
