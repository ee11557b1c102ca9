package org.mesohub.weather.statistics.precipitation;

import org.mesohub.observation.Assignment;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/**
 * Amounts of a fixed interval. Where they are reported more often than that, as rolling 24-hour
 * totals are, the last report before each multiple of the interval counts. A daily total that ends
 * up to an hour after the day, as a summary does on summer time, counts if none is as near.
 *
 * <p>Totals of less than three hours seldom roll, and loggers change their step. Unless they are
 * declared to roll, such reports all count, with a doubt, where they have only just begun to
 * overlap or cannot be a rolling total.
 */
final class FixedPeriods implements ReportDecoder {
  /** The shortest interval of synoptic reports beside the hour. */
  private static final long SYNOPTIC_MIN = 3 * Micros.HOUR;

  /** How long after regular reports an overlap may be that of a clock change. */
  private static final long BRIEF = 2 * Micros.HOUR;

  /** A longer total rolls only if it is repeated this often; synoptic reports overlap less. */
  private static final int REPEATS_MIN = 5;

  private final long interval;
  private final boolean mayBeIncrements;
  private final PassedReports passed = new PassedReports();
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

  /** Until then, reports that overlap are taken as increments. */
  private long incrementsUntil = Long.MIN_VALUE;

  FixedPeriods(long interval, boolean isDeclared, Periods periods, Amounts out) {
    this.mayBeIncrements = interval < SYNOPTIC_MIN && !isDeclared;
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
    if (held && isSameDay(time)) {
      // A dated summary corrects the row that a logger has written for its day.
      boolean isSummary = Assignment.isLastMinute(time);
      heldAmount = isSummary ? millimetres : heldAmount;
      heldTime = isSummary ? time : heldTime;
      return;
    }
    if (held) {
      long gap = time - heldTime;
      boolean wasRegular = heldTime > rollingUntil && previousTime >= heldTime - interval - drift;
      if (mayBeIncrements && wasRegular && gap < interval - tolerance) {
        incrementsUntil = Math.max(incrementsUntil, time + BRIEF);
      }
      rollingUntil = 4 * gap < 3 * interval ? time + 2 * interval : rollingUntil;
      boolean separate = closing || time > rollingUntil || gap >= interval - tolerance;
      closing = interval == Micros.DAY && closesDay(time);
      if (separate || (time > boundary() && !closing)) {
        finish();
      } else {
        passed.add(heldAmount);
      }
      previousTime = heldTime;
    }
    held = true;
    heldTime = time;
    heldAmount = millimetres;
  }

  @Override
  public int addSteady(RegularRun run) {
    boolean mayRoll = run.first() <= rollingUntil;
    if (run.step() != interval || interval == Micros.DAY || run.size() < 2 || mayRoll) {
      return 0;
    }
    int last = run.to() - 1;
    add(run.first(), run.millimetres()[run.from()]);
    out.addRun(run.slice(run.from(), last));
    previousTime = run.time(last - 1);
    passed.restart(previousTime, run.millimetres()[last - 1]);
    heldTime = run.time(last);
    heldAmount = run.millimetres()[last];
    return run.size();
  }

  /** Whether a report and the held one are a summary and another total of the same day. */
  private boolean isSameDay(long time) {
    return interval == Micros.DAY
        && heldTime > rollingUntil
        && time - heldTime <= Micros.LAG
        && Assignment.isLastMinute(time) != Assignment.isLastMinute(heldTime)
        && periods.part(heldTime + Micros.LAG, interval).fromMicros() >= time - Micros.LAG;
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
      emit(heldTime - interval);
      passed.restart(heldTime, heldAmount);
    }
    held = false;
  }

  private void emit(long start) {
    if (mayBeIncrements && passed.contradict(start - tolerance, heldAmount)) {
      incrementsUntil = heldTime + Micros.DAY;
    }
    boolean overlaps = passed.count() > 0 || passed.countedTime() > start + tolerance;
    if (overlaps && heldTime <= incrementsUntil) {
      long from = passed.countedTime() >= start - interval ? passed.countedTime() : start;
      double sum = passed.sum() == 0 ? heldAmount : passed.sum() + heldAmount;
      if (sum > Amounts.TRACE) {
        out.doubt(new Doubt(from, heldTime, sum, Doubt.Cause.OVERLAP, true));
      }
      out.add(from, heldTime, sum);
      return;
    }
    // Unless totals roll, a reading that is early or late covers the time since the one before.
    boolean consecutive =
        heldTime > rollingUntil && previousTime >= start - drift && previousTime <= start + drift;
    if (heldTime <= rollingUntil
        && (interval < Micros.HOUR || heldTime - previousTime <= interval / (REPEATS_MIN + 1))) {
      out.addRolling(start, heldTime, heldAmount);
    } else {
      out.add(consecutive ? previousTime : start, heldTime, heldAmount);
    }
  }
}
