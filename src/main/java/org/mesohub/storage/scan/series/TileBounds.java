package org.mesohub.storage.scan.series;

import org.mesohub.observation.Column;
import org.mesohub.observation.rules.Bounds;
import org.mesohub.observation.rules.Rules;
import org.mesohub.storage.scan.filter.ZoneMap;

/** The bounds of one tile, from the footers of its files. */
record TileBounds(PeriodRead read, int tile) implements ZoneMap {
  @Override
  public boolean isAbsent(Column column) {
    return read.index(column).file().isEmpty();
  }

  @Override
  public boolean isFull(Column column) {
    return false;
  }

  @Override
  public double min(Column column) {
    return isAbsent(column)
        ? Double.NaN
        : Math.nextDown(read.index(column).tiles().get(tile).min());
  }

  @Override
  public double max(Column column) {
    return isAbsent(column) ? Double.NaN : Math.nextUp(read.index(column).tiles().get(tile).max());
  }

  /** Flags only remove values. Adjustments are left to the blocks, whose stations are known. */
  @Override
  public Bounds reviewed(Bounds stored, Column column, Rules rules) {
    return rules.adjustments().isEmpty()
        ? stored
        : Bounds.of(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);
  }
}
