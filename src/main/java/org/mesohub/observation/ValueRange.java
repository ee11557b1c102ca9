package org.mesohub.observation;

/**
 * What values of a variable are possible, a little beyond what was ever measured on Earth.
 *
 * @param min lowest value, in the unit of the column that was asked for
 * @param max highest value, likewise
 */
public record ValueRange(double min, double max) {
  /** What conversion may err by. */
  private static final double SLACK = 1e-6;

  private static final double DAY_SECONDS = 86_400;

  /**
   * The most precipitation that can fall in a time, in millimetres: an envelope of the world
   * records, such as 198 mm in 15 minutes, 1,825 mm in a day and 4,936 mm in four days.
   */
  public static double precipitationMax(long seconds) {
    return envelope(seconds, 450, 2_000);
  }

  /** The most snow that can fall in a time, in millimetres of depth. */
  static double snowfallMax(long seconds) {
    return envelope(seconds, 600, 3_000);
  }

  /** J/m²: what arrives above the atmosphere, which reflections from clouds exceed only briefly. */
  static double radiationMax(long seconds) {
    return Math.min(
        seconds * (seconds < 3_600 ? 2_200.0 : 1_500.0), 50e6 * Math.max(1, seconds / DAY_SECONDS));
  }

  /** Seconds. The allowance is for rounding, a day of 25 hours and a month of 31 days. */
  static double sunshineMax(long seconds) {
    return seconds * 25.0 / 24;
  }

  /** Records grow with the square root of the duration, and faster over the days of a cyclone. */
  private static double envelope(long seconds, double hourMax, double dayMax) {
    return seconds > DAY_SECONDS
        ? dayMax * Math.pow(seconds / DAY_SECONDS, 0.7)
        : Math.min(dayMax, hourMax * Math.sqrt(Math.max(60, seconds) / 3_600.0));
  }

  public boolean contains(double value) {
    return value >= min - SLACK * Math.abs(min) && value <= max + SLACK * Math.abs(max);
  }
}
