package org.mesohub.observation.station;

import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;

/**
 * The rows that are stored under an id in a period, which all belong to one station. Only a
 * released id has several periods.
 */
public record StoredId(StationKey id, TimeRange period) {
  /** Whether the id was released at the end of the period, and now names another station. */
  public boolean isReleased() {
    return period.toMicros() < TimeRange.TIME_END_MICROS;
  }
}
