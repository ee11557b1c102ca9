package org.mesohub.statistics.precipitation;

import org.mesohub.statistics.time.Micros;

/** A total that runs until somebody resets it. Only rises above its high-water mark count. */
final class RunningGauge extends Counter {
  /** Millimetres from which a lasting fall is a reset, however full the gauge is. */
  private static final double RESET = 5;

  /** The world record of an hour, in millimetres; records grow with the root of the duration. */
  private static final double HOURLY_MAX = 400;

  /** NaN once the gauge has risen from its new level. */
  private double markBeforeReset = Double.NaN;

  RunningGauge(Amounts out) {
    super(out);
  }

  @Override
  boolean accept(long time, double value) {
    if (Double.isNaN(mark)) {
      mark = value;
    } else if (value < mark - JITTER) {
      return fall(time, value);
    } else if (value > mark + RESET && isBack(value, markBeforeReset)) {
      mark = markBeforeReset; // the reset was an outage
      markBeforeReset = Double.NaN;
      rise(time, value);
    } else if (value > mark + JITTER && isSpike(value)) {
      return false;
    } else if (value - mark > HOURLY_MAX * Math.sqrt((double) (time - last) / Micros.HOUR)) {
      mark = value; // refilled or replaced
    } else {
      markBeforeReset = value > mark + JITTER ? Double.NaN : markBeforeReset;
      rise(time, value);
    }
    return true;
  }

  /** A fall to near zero after a rise is a reset, and does not disprove the rise. */
  private boolean isSpike(double value) {
    double next = jumpsTo();
    return (next > RESET || (next > 0 && next == mark))
        && next >= mark - JITTER
        && next - mark < (value - mark) / 2;
  }

  private boolean fall(long time, double value) {
    if (mark - value <= RESET && value >= mark / 2) {
      evaporate();
      rise(time, value);
      return true;
    }
    if (isBack(jumpsTo(), mark)) {
      return false;
    }
    markBeforeReset = mark;
    // A counter restarts at zero, but an emptied bucket anywhere: what fell in this step is
    // unknown.
    mark = value;
    if (value == 0) {
      rise(time, value);
    }
    return true;
  }

  /** Lowers a mark that no reading of the next day comes near. */
  private void evaporate() {
    double highest = Double.NEGATIVE_INFINITY;
    for (int i = 0; i < readings.size() && highest < mark - JITTER; i++) {
      highest = Math.max(highest, readings.value(i));
    }
    mark = highest < mark - JITTER ? highest : mark;
  }
}
