package org.mesohub.weather.statistics.precipitation;

/**
 * The reports that a decoder passes over between two that count, because a rolling total would
 * repeat them.
 */
final class PassedReports {
  /** Millimetres by which the rounding of three reports may differ. */
  private static final double ROUNDING = 0.3;

  private int count;
  private double sum;
  private double greatest;
  private long countedTime = Long.MIN_VALUE;
  private double countedAmount;

  void add(double millimetres) {
    double measured = millimetres > Amounts.TRACE ? millimetres : 0;
    count++;
    sum += measured;
    greatest = Math.max(greatest, measured);
  }

  int count() {
    return count;
  }

  double sum() {
    return sum;
  }

  /** The time of the last report that counted. */
  long countedTime() {
    return countedTime;
  }

  /**
   * Whether they cannot be a rolling total: one has more than the two reports around it, whose
   * intervals include its own.
   *
   * @param start of the interval of the next report that counts
   */
  boolean contradict(long start, double millimetres) {
    return countedTime >= start && greatest > countedAmount + millimetres + ROUNDING;
  }

  /** Starts again after a report that counts. */
  void restart(long time, double millimetres) {
    count = 0;
    sum = 0;
    greatest = 0;
    countedTime = time;
    countedAmount = millimetres;
  }
}
