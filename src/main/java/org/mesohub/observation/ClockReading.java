package org.mesohub.observation;

/**
 * A node's clock, and what the node knows about the time from elsewhere.
 *
 * @param micros the clock, microseconds since 1970
 * @param loggedMicros the time of the last entry of the log
 */
public record ClockReading(long micros, long loggedMicros) {
  /** A clock that was never set counts from 1970, 2000 or 2007. */
  public static final long EARLIEST_MICROS = Timestamps.parse("2010-01-01");

  /** Synchronized clocks are corrected by seconds; a wrong zone or a lost battery costs more. */
  public static final long TOLERANCE_MICROS = Day.MICROS / 24;

  /** Why a row without a time is refused while the clock {@link #isBehind}. */
  public static final String NO_TIME =
      "it states no usable time, and the clock of the node is wrong: set that clock; see mesohub status";

  /** A reading that nothing contradicts. */
  public static ClockReading of(long micros) {
    return new ClockReading(micros, micros);
  }

  /** Whether the time is unknown, because it must be much later than the clock says. */
  public boolean isBehind() {
    return micros < Math.max(loggedMicros, EARLIEST_MICROS) - TOLERANCE_MICROS;
  }

  /** The clock; while it is behind, the latest time that is known to have passed. */
  public long bestMicros() {
    return isBehind() ? Math.max(loggedMicros, EARLIEST_MICROS) : micros;
  }

  /** Whether a sender's clock may be right. */
  public boolean isPlausible(long statedMicros) {
    return statedMicros >= EARLIEST_MICROS && (isBehind() || statedMicros < Horizon.at(micros));
  }
}
