package org.mesohub.weather.statistics.series;

import org.mesohub.weather.statistics.time.Micros;

/**
 * Weighs values by time. A value holds until the next one, but across an outage only for as long as
 * the value before it did, or an hour. The last holds as long as the one before.
 */
final class WeightedMean {
  /** Between samples that have no earlier one, a longer gap is an outage. */
  private static final long FIRST_MAX = 6 * Micros.HOUR;

  private long count;
  private long firstTime;
  private long lastTime;
  private double lastValue;
  private long lastWeight;
  private double sum;
  private double weights;

  /** Times must ascend. */
  void weigh(long time, double value) {
    if (count++ > 0) {
      long gap = time - lastTime;
      long usual = lastWeight == 0 ? FIRST_MAX : Math.max(lastWeight, Micros.HOUR);
      lastWeight = 2 * gap <= 3 * usual ? gap : usual;
      sum += lastValue * (double) lastWeight;
      weights += (double) lastWeight;
    } else {
      firstTime = time;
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
  double hours() {
    return count < 2 || lastTime - firstTime > FIRST_MAX * (count - 1)
        ? Double.NaN
        : (sum + lastValue * (double) lastWeight) / Micros.HOUR;
  }
}
