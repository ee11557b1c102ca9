package org.mesohub.statistics.precipitation;

import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.statistics.time.Micros;

/**
 * A total that runs until somebody resets it. Only rises above its high-water mark count. The mark
 * is limited by the {@link RecentHighs}, so that it does not depend on where the read began.
 */
final class RunningGauge extends Counter {
  /** Millimetres from which a lasting fall is a reset, however full the gauge is. */
  static final double RESET = 5;

  /** The share of its level by which a full gauge drifts with the temperature of a day. */
  private static final double DRIFT = 0.03;

  /** The world record of an hour, in millimetres; records grow with the root of the duration. */
  private static final double HOURLY_MAX = 400;

  /** Millimetres in an hour with which rain seldom begins. */
  private static final double HOURLY_HEAVY = 25;

  private final RecentHighs highs = new RecentHighs();

  /** Whether every reading so far was zero, which may be an outage that began before the read. */
  private boolean onlyZeros = true;

  /** The time of the first reading. */
  private long first;

  /** The step that ended {@link #onlyZeros}, if it was a jump. */
  private @Nullable TimeRange firstJump;

  /** NaN once the gauge has risen from its new level. It outlasts {@link #MEMORY}. */
  private double markBeforeReset = Double.NaN;

  RunningGauge(Amounts out) {
    super(out);
  }

  @Override
  boolean accept(long time, double value) {
    first = Double.isNaN(mark) ? time : first;
    if (!judge(time, value)) {
      return false;
    }
    if (onlyZeros && value > RESET && time > first) {
      firstJump = new TimeRange(last, time);
    }
    highs.add(time, value);
    mark = Math.min(mark, highs.highest());
    if (value < mark && value < highs.highest() - JITTER) {
      evaporate();
    }
    onlyZeros &= value <= JITTER;
    return true;
  }

  /** Whether a jump in a range may end an outage that began before the range's margin. */
  boolean needsEarlierRows(TimeRange range) {
    return firstJump != null
        && !firstJump.intersect(range).isEmpty()
        && first + MEMORY <= range.fromMicros();
  }

  private boolean judge(long time, double value) {
    int end = value > mark + JITTER ? endOfSpike(value) : 0;
    if (Double.isNaN(mark)) {
      mark = value;
    } else if (value < mark - JITTER) {
      return fall(time, value);
    } else if (isSpike(end)) {
      return skipTo(end, isSoon(end) || value - mark <= RESET);
    } else if (value > mark + RESET && endsOutage(value)) {
      mark = markBeforeReset; // the reset was an outage
      markBeforeReset = Double.NaN;
      doubt();
      rise(time, value);
    } else if (value > mark + JUMP && isSoonBack(end)) {
      return skipTo(end, false); // or a shower, after which the gauge was emptied
    } else if (exceeds(HOURLY_MAX, time, value) || mayEndUnseenOutage(time, value)) {
      mark = value; // refilled, replaced or back at its level
    } else if (isJitter(value)) {
      mark = value;
      rise(time, value);
    } else {
      markBeforeReset = value > mark + JITTER ? Double.NaN : markBeforeReset;
      rise(time, value);
    }
    return true;
  }

  private boolean endsOutage(double value) {
    return isBack(value, markBeforeReset)
        || (mark <= JITTER && value > markBeforeReset && value <= 2 * markBeforeReset);
  }

  private boolean mayEndUnseenOutage(long time, double value) {
    return onlyZeros && value > mark + RESET && exceeds(HOURLY_HEAVY, time, value);
  }

  private boolean exceeds(double hourly, long time, double value) {
    return value - mark > hourly * Math.sqrt((double) (time - last) / Micros.HOUR);
  }

  /** Whether a small rise after dry days is taken back. The mark has forgotten earlier ones. */
  private boolean isJitter(double value) {
    if (value <= mark || value > Math.min(mark, highs.oldest()) + JITTER) {
      return false;
    }
    for (int i = 1; i < readings.size(); i++) {
      if (readings.value(i) <= mark) {
        return readings.value(i) >= mark - JITTER;
      }
    }
    return false;
  }

  /** A fall to near zero after a rise is a reset, and does not disprove the rise. */
  private boolean isSpike(int end) {
    double next = readings.value(end);
    return end > 0 && (next > RESET || (next > 0 && next == mark)) && !isEvaporation(end);
  }

  /** Whether the level sinks slowly up to a position, and stays above the mark for a day. */
  private boolean isEvaporation(int end) {
    return !isSoon(end)
        && readings.value(end - 1) - readings.value(end) <= JITTER
        && IntStream.range(end, readings.size()).allMatch(i -> readings.value(i) > mark);
  }

  private boolean isSoonBack(int end) {
    return end > 0 && isSoon(end) && isBack(readings.value(end), mark);
  }

  private boolean fall(long time, double value) {
    if (value >= mark / 2) {
      if (mark - value <= Math.max(RESET, DRIFT * mark)) {
        rise(time, value);
        return true;
      }
      // A dip, or a gauge that was partly drained and then filled up by rain.
      for (int i = 1; i < readings.size(); i++) {
        if (readings.value(i) >= mark - JITTER && !isSpikeInDip(i)) {
          return skipTo(i, i == nextChange(JITTER) && isBack(readings.value(i), mark));
        }
      }
    }
    int change = nextChange(JITTER);
    double next = readings.value(change);
    if (change > 0
        && next >= mark - Math.min(JITTER, mark / 10)
        && next <= 2 * mark
        && !isSpikeInDip(change)) {
      // An outage, unless the gauge was reset and as much fell again in one step.
      return skipTo(change, next <= mark + JITTER || (isSoon(change) && isBack(next, mark)));
    }
    markBeforeReset = mark;
    // A counter restarts at zero, but an emptied bucket anywhere: what fell in this step is
    // unknown.
    mark = value;
    if (value == 0 && next < markBeforeReset) {
      rise(time, value);
    } else if (value == 0) {
      // All of the next step is rain after a reset, but only its excess after an outage.
      skipTo(change, false);
    }
    return true;
  }

  private boolean isSpikeInDip(int index) {
    return readings.value(index) > mark + JUMP
        && index + 1 < readings.size()
        && readings.value(index + 1) < mark - JITTER;
  }

  /** Lowers the mark if no reading of the next day comes near the recent highs. */
  private void evaporate() {
    double near = Math.min(mark, highs.highest() - JITTER);
    double highest = Double.NEGATIVE_INFINITY;
    for (int i = 0; i < readings.size() && highest < near; i++) {
      highest = Math.max(highest, readings.value(i));
    }
    mark = highest < near ? highest : mark;
  }
}
