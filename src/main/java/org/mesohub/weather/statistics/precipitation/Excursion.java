package org.mesohub.weather.statistics.precipitation;

/**
 * A running total has jumped, and has shown the same reading since. The reading was false if the
 * next change takes the jump back. The rule needs only the readings on both sides of the two
 * changes, however long the time between them. Depths are millimetres.
 *
 * @param start the time of the last reading before the jump
 * @param jumpTime the time of the first reading after it
 * @param level the reading before the jump
 * @param shown the reading since
 */
record Excursion(long start, long jumpTime, double level, double shown) {
  /** The first step of a shower often regains a level up to this one after a reset. */
  private static final double LOW_LEVEL = 10;

  /** Whether a step is a jump: a fall to zero, or a steep rise. */
  static boolean opens(double from, double to, long micros) {
    return (from > LOW_LEVEL && to <= Counter.JITTER)
        || Doubt.exceeds(Doubt.HOURLY_ALONE, to - from, micros);
  }

  /** Whether a step could take back some jump. */
  static boolean mayClose(double from, double to) {
    return from - to > Counter.JUMP || (from <= Counter.JITTER && to > LOW_LEVEL - Counter.JITTER);
  }

  boolean isRise() {
    return shown > level;
  }

  double size() {
    return Math.abs(shown - level);
  }

  /**
   * Whether the first other reading takes the jump back. What it has above the level must be
   * possible as the rain of the whole time, and a return from zero must be unlikely as a shower.
   *
   * @param step the time since the reading before
   */
  boolean isClosedBy(long time, double value, long step) {
    double excess = value - level;
    if (excess < -Counter.JITTER || Doubt.exceeds(Doubt.HOURLY_ALONE, excess, time - start)) {
      return false;
    }
    if (isRise()) {
      return excess < size() / 2;
    }
    return excess <= Counter.JITTER
        || (Counter.isBack(value, level) && step <= Counter.GLITCH_MAX)
        || Doubt.exceeds(Doubt.HOURLY_HEAVY, value - shown, step);
  }
}
