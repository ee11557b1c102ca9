package org.mesohub.weather.statistics;

import java.util.Iterator;
import java.util.List;

/**
 * Turns the rows of statistics into those of another result, after the rows of all clusters have
 * been merged. Used by one thread at a time.
 */
public interface Stage {
  /**
   * Takes the next rows, which come by station; an empty list is their end.
   *
   * @return the result rows that they complete, to be consumed before the next call
   */
  Iterator<StatisticsRow> add(List<StatisticsRow> rows);

  /** Heap in use, an estimate. */
  long bytes();
}
