package org.mesohub.weather.statistics;

import org.mesohub.weather.statistics.time.Micros;

/** The instant that decides to which period a value belongs, for other modules. */
public final class PeriodAnchor {
  private PeriodAnchor() {}

  /** The {@link Micros#anchor} of a value whose interval ends at a time; 0 seconds for none. */
  public static long of(long timeMicros, int intervalSeconds) {
    return Micros.anchor(timeMicros - intervalSeconds * Micros.SECOND, timeMicros);
  }
}
