package org.mesohub.weather.overview;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The state of a station. Where several apply, the order is maintenance, silent, suspect, late. */
public enum State {
  OK,
  LATE,
  SILENT,
  SUSPECT,
  /** Its cluster does not respond, or it is known only from a copy that is no longer updated. */
  UNAVAILABLE,
  /** Somebody has announced work on it, so that it raises no alerts. */
  MAINTENANCE;

  private static final long MINUTE = 60_000_000L;

  /** The interval that is assumed for a station with a single report. */
  public static final long ASSUMED_INTERVAL_MICROS = 60 * MINUTE;

  /** Allows for the delay between an observation and its arrival. */
  private static final long GRACE_MICROS = 5 * MINUTE;

  private static final long SILENT_MICROS_MIN = 60 * MINUTE;

  /**
   * The state of a station that has reported.
   *
   * @param ageMicros of its newest report, by the clock
   * @param intervalMicros its usual time between reports; 0 if unknown
   * @param suspect whether it has open findings
   */
  public static State of(long ageMicros, long intervalMicros, boolean suspect) {
    long interval = intervalMicros > 0 ? intervalMicros : ASSUMED_INTERVAL_MICROS;
    if (ageMicros > Math.max(SILENT_MICROS_MIN, 3 * interval + GRACE_MICROS)) {
      return SILENT;
    }
    if (suspect) {
      return SUSPECT;
    }
    return ageMicros > 2 * interval + GRACE_MICROS ? LATE : OK;
  }

  /** The silence of a station whose last rows are unreadable is unknown. */
  static State of(
      boolean maintained,
      boolean unreadable,
      long ageMicros,
      long intervalMicros,
      @Nullable List<String> findings) {
    boolean suspect = findings != null && !findings.isEmpty();
    return maintained ? MAINTENANCE : unreadable ? SUSPECT : of(ageMicros, intervalMicros, suspect);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
