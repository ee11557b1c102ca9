package org.mesohub.observation.station;

import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;

/**
 * The periods of record that two stations had when a rename made them one. The period of a station
 * without rows is {@link #NO_ROWS}.
 *
 * @param source of the station that was renamed
 * @param target of the station that had the id
 */
public record Join(TimeRange source, TimeRange target) {
  public static final TimeRange NO_ROWS = new TimeRange(0, 0);

  /** A client's consent to a join; the node fills in the periods. */
  public static final Join REQUESTED = new Join(NO_ROWS, NO_ROWS);

  /**
   * Whether the target continues the source. Otherwise the source continues the target. The
   * successor ends later, or begins later if both end within a day.
   */
  public boolean targetSucceeds() {
    return source.isEmpty()
        || target.isEmpty()
        || (endTogether()
            ? target.fromMicros() >= source.fromMicros()
            : target.toMicros() > source.toMicros());
  }

  private boolean endTogether() {
    return Math.abs(target.toMicros() - source.toMicros()) < Day.MICROS;
  }

  /** The times at which both may have rows. */
  public TimeRange overlap() {
    return source.intersect(target);
  }

  /** From when the predecessor's id may be the only one that reports; the end of time for never. */
  long predecessorMayResumeAt() {
    boolean may = !targetSucceeds() || (!overlap().isEmpty() && endTogether());
    return may ? (targetSucceeds() ? target : source).toMicros() : TimeRange.TIME_END_MICROS;
  }

  /** When the records of the predecessor apply; those of the successor apply at all other times. */
  public TimeRange predecessorPeriod() {
    TimeRange earlier = targetSucceeds() ? source : target;
    TimeRange later = targetSucceeds() ? target : source;
    if (earlier.isEmpty()) {
      return new TimeRange(TimeRange.TIME_MIN_MICROS, TimeRange.TIME_MIN_MICROS);
    }
    if (later.fromMicros() < earlier.fromMicros() && earlier.toMicros() < later.toMicros()) {
      return earlier;
    }
    return new TimeRange(
        TimeRange.TIME_MIN_MICROS, later.isEmpty() ? earlier.toMicros() : later.fromMicros());
  }

  /** The times at which one of the stations may have rows: all before or after the other's. */
  TimeRange reach(boolean ofSource) {
    TimeRange own = ofSource ? source : target;
    TimeRange other = ofSource ? target : source;
    if (other.isEmpty()) {
      return TimeRange.ALL;
    }
    return own.isEmpty()
        ? own
        : new TimeRange(
            own.fromMicros() <= other.fromMicros()
                ? TimeRange.TIME_MIN_MICROS
                : Math.min(own.fromMicros(), other.toMicros()),
            ofSource != targetSucceeds()
                ? TimeRange.TIME_END_MICROS
                : Math.max(own.toMicros(), other.fromMicros()));
  }

  /** Whether a row under the target's id is taken as a correction or a copy of the source's. */
  boolean isOnlySourceAt(long timeMicros) {
    return source.contains(timeMicros)
        && !target.contains(timeMicros)
        && !target.isEmpty()
        && (!targetSucceeds() || timeMicros < target.fromMicros());
  }
}
