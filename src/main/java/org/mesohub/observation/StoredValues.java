package org.mesohub.observation;

import java.util.List;

/** The stored values with which a reader compares those of its input. */
@FunctionalInterface
public interface StoredValues {
  StoredValues NONE = (station, column, micros) -> List.of();

  /** A value and its time. */
  record Sample(long micros, double value) {}

  /**
   * A station's values of the two days before a time, in order. Blocks.
   *
   * @param column values in other units are converted to its unit
   */
  List<Sample> before(StationSelector station, Column column, long micros);
}
