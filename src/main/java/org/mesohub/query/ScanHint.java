package org.mesohub.query;

import org.mesohub.observation.Column;

/**
 * The freedom that the consumer of a result gives to the scan. A scan may ignore it, and it is
 * never sent to another cluster.
 */
public sealed interface ScanHint {
  /** All rows, in key order. */
  ScanHint NONE = Order.KEYS;

  /** All rows, and only those of one station id need to be in key order. */
  ScanHint BY_STATION = Order.STATIONS;

  /** The order of a result that has all rows. */
  enum Order implements ScanHint {
    KEYS,
    STATIONS
  }

  /**
   * As {@link #BY_STATION}, and only the rows in which a station has its extreme value are needed.
   *
   * @param quantity the compared column, in the unit in which it is compared
   */
  record Extreme(Column quantity, boolean minimum, boolean maximum) implements ScanHint {}
}
