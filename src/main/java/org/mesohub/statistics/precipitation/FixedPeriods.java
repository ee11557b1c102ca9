package org.mesohub.statistics.precipitation;

import org.mesohub.statistics.time.Micros;
import org.mesohub.statistics.time.Periods;

/**
 * Amounts of a fixed interval. Where they are reported more often than that, as rolling 24-hour
 * totals are, the last report before each multiple of the interval counts. A daily total that ends
 * up to an hour after the day, as a summary does on summer time, counts if none is as near.
 */
final class FixedPeriods implements ReportDecoder {
  private final long interval;
  private final long tolerance;

  /** How early or late a reading may be and still cover the time since the one before. */
  private final long drift;

  private final Periods periods;
  private final Amounts out;
  private boolean held;

  /** Whether the held report closes the day before its time. */
  private boolean closing;

  private long heldTime;
  private double heldAmount;
  private long previousTime = Long.MIN_VALUE;
  private long rollingUntil = Long.MIN_VALUE;
  private long boundary = Long.MIN_VALUE;

  FixedPeriods(long interval, Periods periods, Amounts out) {
    this.interval = interval;
    // A day may be an hour short, and a time stamp a minute off.
    this.tolerance = Math.max(interval / 24, Math.min(Micros.MINUTE, interval / 5));
    // An observer's daily reading varies by hours; synoptic reports mean their stated interval.
    this.drift = interval < Micros.DAY ? Math.min(interval / 4, Micros.HOUR) : interval / 4;
    this.periods = periods;
    this.out = new OverlapFilter(tolerance, out);
  }

  @Override
  public void add(long time, double millimetres) {
    if (held) {
      long gap = time - heldTime;
      rollingUntil = 4 * gap < 3 * interval ? time + 2 * interval : rollingUntil;
      boolean separate = closing || time > rollingUntil || gap >= interval - tolerance;
      closing = interval == Micros.DAY && closesDay(time);
      if (separate || (time > boundary() && !closing)) {
        finish();
      }
      previousTime = heldTime;
    }
    held = true;
    heldTime = time;
    heldAmount = millimetres;
  }

  @Override
  public int addSteady(RegularRun run) {
    if (run.step() != interval || interval == Micros.DAY || run.size() < 2) {
      return 0;
    }
    int last = run.to() - 1;
    add(run.first(), run.millimetres()[run.from()]);
    out.addRun(run.slice(run.from(), last));
    previousTime = run.time(last - 1);
    heldTime = run.time(last);
    heldAmount = run.millimetres()[last];
    return run.size();
  }

  private boolean closesDay(long time) {
    long end = boundary();
    return time > end && time - end <= Micros.LAG && end - heldTime > Micros.LAG;
  }

  private long boundary() {
    if (boundary < heldTime) {
      boundary = periods.part(heldTime - 1, interval).toMicros();
    }
    return boundary;
  }

  @Override
  public void finish() {
    if (held) {
      // Unless totals roll, a reading that is early or late covers the time since the one before.
      boolean consecutive =
          heldTime > rollingUntil
              && previousTime >= heldTime - interval - drift
              && previousTime <= heldTime - interval + drift;
      out.add(consecutive ? previousTime : heldTime - interval, heldTime, heldAmount);
    }
    held = false;
  }
}
