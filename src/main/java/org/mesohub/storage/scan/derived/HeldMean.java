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
  private long endMicros;
  private long lastTime;

  /** The time beyond which the last value does not hold. */
  private long lastEnd;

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
    next.lastEnd = lastEnd;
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
    lastEnd = time + HOLD_MICROS;
    lastValue = value;
    if (period.contains(time) && !Double.isNaN(value)) {
      reported = value;
    }
  }

  /**
   * Takes the reports of a day that the period does not cut, in place of {@link #add}.
   *
   * @param earlierSum each value but the last, times the microseconds for which it holds
   * @param time that of the last value
   * @param until when that stops to hold
   */
  public void addDay(double earlierSum, long earlierMicros, long time, double value, long until) {
    add(time, value);
    if (period.contains(time)) {
      sum += earlierSum;
      micros += earlierMicros;
    }
    if (until < lastEnd && period.contains(until)) {
      add(until, Double.NaN);
    } else {
      lastEnd = until;
    }
  }

  /** Takes the end of the read from another mean, and returns itself. */
  public HeldMean endingAs(HeldMean other) {
    endMicros = other.endMicros;
    return this;
  }

  /** For how long the last value counts if it ends at a time. */
  private long heldUntil(long time) {
    long end = Math.min(Math.min(time, period.toMicros()), lastEnd);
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
