package org.mesohub.storage.scan.aggregate;

import java.util.concurrent.TimeUnit;

/**
 * Weighs values by time. A value holds until the next one, but across an outage only for as long as
 * the value before it did, or an hour. The last holds as long as the one before.
 */
public final class WeightedMean {
  private static final long HOUR = TimeUnit.HOURS.toMicros(1);

  /** Between samples that have no earlier one, a longer gap is an outage. */
  private static final long FIRST_MAX = 6 * HOUR;

  private long count;
  private long firstTime;
  private long lastTime;
  private double lastValue;
  private long lastWeight;
  private double sum;
  private double weights;

  /** Times must ascend. */
  public void weigh(long time, double value) {
    if (count++ > 0) {
      long gap = time - lastTime;
      long usual = lastWeight == 0 ? FIRST_MAX : Math.max(lastWeight, HOUR);
      lastWeight = 2 * gap <= 3 * usual ? gap : usual;
      sum += lastTerm();
      weights += (double) lastWeight;
    } else {
      firstTime = time;
    }
    lastTime = time;
    lastValue = value;
  }

  private double lastTerm() {
    return lastValue * (double) lastWeight;
  }

  /** NaN without a value. */
  public double mean() {
    return count == 1 ? lastValue : (sum + lastTerm()) / (weights + (double) lastWeight);
  }

  /** The sum of each value times its hours; NaN for values that are too far apart for that. */
  public double hours() {
    return count < 2 || lastTime - firstTime > FIRST_MAX * (count - 1)
        ? Double.NaN
        : (sum + lastTerm()) / HOUR;
  }
}
