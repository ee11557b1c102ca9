package org.mesohub.storage.scan.derived;

import java.util.concurrent.TimeUnit;
import org.mesohub.observation.TimeRange;

/**
 * The mean of a held value in one period. The value of each report counts until the station's next
 * report, for the part of that time that is in the period.
 */
public final class HeldMean {
  /** A station that has sent nothing for so long has an outage, in which no value counts. */
  public static final long HOLD_MICROS = TimeUnit.HOURS.toMicros(1);

  private final TimeRange period;
  private final long endMicros;
  private long lastTime;
  private double lastValue = Double.NaN;

  /** The last value of a report in the period. */
  private double reported = Double.NaN;

  private double sum;
  private long micros;

  /**
   * @param period without the part that is outside the requested range
   * @param endMicros from {@link HeldValues#endMicros}
   */
  public HeldMean(TimeRange period, long endMicros) {
    this.period = period;
    this.endMicros = endMicros;
  }

  public TimeRange period() {
    return period;
  }

  /** The mean of a later period, into which the last report may reach. */
  public HeldMean next(TimeRange later) {
    var next = new HeldMean(later, endMicros);
    next.lastTime = lastTime;
    next.lastValue = lastValue;
    return next;
  }

  /**
   * Takes a report in or before the period. Times must ascend.
   *
   * @param value NaN for a report without one
   */
  public void add(long time, double value) {
    long held = heldUntil(time);
    sum += term(held);
    micros += held;
    lastTime = time;
    lastValue = value;
    if (period.contains(time) && !Double.isNaN(value)) {
      reported = value;
    }
  }

  /** For how long the last value counts if it ends at a time. */
  private long heldUntil(long time) {
    long end = Math.min(Math.min(time, period.toMicros()), lastTime + HOLD_MICROS);
    return Double.isNaN(lastValue) ? 0 : Math.max(0, end - Math.max(lastTime, period.fromMicros()));
  }

  private double term(long held) {
    return held == 0 ? 0 : lastValue * (double) held;
  }

  /** NaN if no report in the period has a value. */
  public double mean() {
    long held = heldUntil(endMicros);
    return Double.isNaN(reported) || micros + held == 0
        ? reported
        : (sum + term(held)) / (double) (micros + held);
  }
}
