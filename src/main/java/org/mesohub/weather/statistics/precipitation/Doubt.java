package org.mesohub.weather.statistics.precipitation;

import org.mesohub.weather.statistics.time.Micros;

/**
 * A step of a gauge that may be rain or a fault. Times are microseconds since 1970.
 *
 * @param millimetres the size of the step
 * @param isCounted whether the amounts include it
 */
public record Doubt(long start, long end, double millimetres, Cause cause, boolean isCounted) {
  /**
   * Millimetres in an hour with which rain seldom begins. Heavy rain grows with the root of its
   * duration.
   */
  static final double HOURLY_HEAVY = 25;

  /** Millimetres in an hour that seldom come without rain in the steps beside them. */
  static final double HOURLY_ALONE = 50;

  /** Millimetres in an hour that are more often a fault than rain. */
  static final double HOURLY_STEEP = 100;

  /** The world record of an hour, in millimetres. */
  static final double HOURLY_MAX = 400;

  /** Consoles repeat a reading for a while, so a shorter step may have the rain of this time. */
  private static final long STEP_MIN = 5 * Micros.MINUTE;

  /** Why it is in doubt. */
  public enum Cause {
    SPIKE("a rise that was taken back"),
    DIP("a fall that was taken back"),
    RETURN("a rise to the level before a fall"),
    STEEP("a very steep rise"),
    FALL("a fall that may hide rain"),
    HIDDEN_RESET("a daily reset without a fall"),
    OVERLAP("reports that come faster than their interval");

    public final String text;

    Cause(String text) {
      this.text = text;
    }
  }

  /** Whether a depth is more than rain of an hourly intensity brings in some time. */
  static boolean exceeds(double hourly, double millimetres, long micros) {
    return millimetres > hourly * Math.sqrt((double) Math.max(micros, STEP_MIN) / Micros.HOUR);
  }

  /** Whether only the next reading of a counter can distinguish an amount from a spike. */
  public static boolean mayBeSpike(Amount amount, boolean followsRain) {
    return exceeds(followsRain ? HOURLY_ALONE : HOURLY_HEAVY, amount.measured(), amount.length());
  }

  /** Whether an amount of a counter is more often a false reading than rain, if none follows it. */
  public static boolean mayBeStuck(Amount amount) {
    return exceeds(HOURLY_STEEP, amount.measured(), amount.length());
  }

  /** The instant that decides which period it marks: that of its amount, if it has one. */
  public long instant() {
    return isCounted ? Reports.instantOfStep(start, end) : end - 1;
  }
}
