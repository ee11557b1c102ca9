package org.mesohub.observation;

/**
 * The limit of plausible observation times: one day after the clock. A row beyond it comes from a
 * wrong clock. It is stored and read like any other, but is no station's latest row.
 */
public final class Horizon {
  /** Requests within one step have equal ranges, and so share their results. */
  private static final long STEP_MICROS = 60_000_000L;

  private Horizon() {}

  /** The first implausible instant: the whole minute that follows now plus one day. */
  public static long at(long nowMicros) {
    return (Math.floorDiv(nowMicros + Day.MICROS, STEP_MICROS) + 1) * STEP_MICROS;
  }

  /**
   * The part of a range in which latest rows are searched. A range that has an end, or that begins
   * beyond the horizon, asks for its rows explicitly and is returned as it is.
   */
  public static TimeRange limit(TimeRange range, long nowMicros) {
    long horizon = at(nowMicros);
    return range.toMicros() < TimeRange.TIME_END_MICROS || range.fromMicros() >= horizon
        ? range
        : new TimeRange(range.fromMicros(), horizon);
  }
}
