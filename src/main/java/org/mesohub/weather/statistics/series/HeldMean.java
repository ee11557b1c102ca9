package org.mesohub.weather.statistics.series;

import org.mesohub.storage.scan.aggregate.WeightedMean;
import org.mesohub.weather.statistics.time.Micros;

/**
 * The mean of one period of a variable whose values hold: each counts for the time that it held.
 */
final class HeldMean {
  private WeightedMean open = new WeightedMean();
  private long lastTime = Long.MIN_VALUE / 2;
  private double sum;
  private int count;

  /** As {@link WeightedMean#weigh}. */
  void weigh(long time, double value) {
    open.weigh(time, value);
  }

  /** The same for a period that is one hour of each day. Each of its days counts once. */
  void weighHourOfDay(long time, double value) {
    if (time - lastTime > Micros.HOUR) {
      close();
    }
    lastTime = time;
    weigh(time, value);
  }

  private void close() {
    if (!Double.isNaN(open.mean())) {
      sum += open.mean();
      count++;
    }
    open = new WeightedMean();
  }

  /** Ends the period; NaN if it has no value. */
  double finish() {
    close();
    return sum / count;
  }
}
