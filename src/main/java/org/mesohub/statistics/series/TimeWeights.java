package org.mesohub.statistics.series;

import org.mesohub.statistics.time.Micros;

/**
 * The time-weighted mean of one period. A value holds until the next one, but across an outage only
 * for as long as the value before it did, or an hour. The last holds as long as the one before.
 */
final class TimeWeights {
  /** Between samples that have no earlier one, a longer gap is an outage. */
  private static final long FIRST_MAX = 6 * Micros.HOUR;

  private long count;
  private long lastTime;
  private double lastValue;
  private long lastWeight;
  private double sum;
  private double weights;

  void add(long time, double value) {
    if (count++ > 0) {
      long gap = time - lastTime;
      long usual = lastWeight == 0 ? FIRST_MAX : Math.max(lastWeight, Micros.HOUR);
      lastWeight = 2 * gap <= 3 * usual ? gap : usual;
      sum += lastValue * (double) lastWeight;
      weights += (double) lastWeight;
    }
    lastTime = time;
    lastValue = value;
  }

  double mean() {
    return count == 1
        ? lastValue
        : (sum + lastValue * (double) lastWeight) / (weights + (double) lastWeight);
  }

  /** The sum of each value times its hours; NaN for values that are too far apart for that. */
  double hours(long spanMicros) {
    return count < 2 || spanMicros > FIRST_MAX * (count - 1)
        ? Double.NaN
        : (sum + lastValue * (double) lastWeight) / Micros.HOUR;
  }

  void clear() {
    count = 0;
    lastWeight = 0;
    sum = 0;
    weights = 0;
  }
}
