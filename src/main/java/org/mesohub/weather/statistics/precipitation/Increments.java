package org.mesohub.weather.statistics.precipitation;

import java.time.LocalTime;
import java.time.ZonedDateTime;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.statistics.time.Gaps;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/**
 * Amounts without a stated interval, which are taken to have fallen since the previous report. In a
 * daily table, where the time is a bare date, they belong to that date. Without another report in
 * the {@link Reports#WINDOW}, an amount is a day's only if the station's recorded interval or its
 * time says so.
 */
final class Increments implements ReportDecoder {
  private static final long UNKNOWN = Long.MAX_VALUE / 4;
  private static final long NO_DATE = Long.MIN_VALUE;

  /** A longer gap is {@link #UNKNOWN}. A report may be made half a day after its day. */
  private static final long GAP_MAX = Reports.WINDOW - Micros.DAY / 2;

  private final Periods periods;
  private final Amounts out;
  private boolean held;
  private long heldTime;
  private double heldAmount;
  private long gap = UNKNOWN;
  private long earlierGap = UNKNOWN;

  /** The gaps of the current UTC day, and the reporting interval of the day before, or 0. */
  private final Gaps ofDay = new Gaps();

  private long earlierInterval;

  Increments(Periods periods, Amounts out) {
    this.periods = periods;
    this.out = out;
  }

  @Override
  public void add(long time, double millimetres) {
    if (held && time - heldTime >= GAP_MAX) {
      emit(time - heldTime);
      ofDay.drain();
      earlierInterval = 0;
      earlierGap = UNKNOWN;
      gap = UNKNOWN;
    } else if (held) {
      ofDay.add(time - heldTime, 1);
      emit(time - heldTime);
      if (Day.epochDayOf(time) != Day.epochDayOf(heldTime)) {
        earlierInterval = ofDay.estimate(2, Micros.DAY / 4, 0);
        ofDay.drain();
      }
      earlierGap = gap + time - heldTime <= Reports.WINDOW ? gap : UNKNOWN;
      gap = time - heldTime;
    }

    held = true;
    heldTime = time;
    heldAmount = millimetres;
  }

  /** Takes the rest of the UTC day, once the step has settled. */
  @Override
  public int addSteady(RegularRun run) {
    int last = run.indexAt((Day.epochDayOf(heldTime) + 1) * Micros.DAY) - 1;
    if (gap != run.step() || earlierGap != gap || last <= run.from()) {
      return 0;
    }
    out.add(heldTime - gap, heldTime, heldAmount);
    out.addRun(run.slice(run.from(), last));
    ofDay.add(gap, last + 1 - run.from());
    heldTime = run.time(last);
    heldAmount = run.millimetres()[last];
    return last + 1 - run.from();
  }

  @Override
  public void finish() {
    if (held) {
      emit(UNKNOWN);
    }
  }

  private void emit(long nextFullGap) {
    long nextGap = nextFullGap < GAP_MAX ? nextFullGap : UNKNOWN;
    long usual = Math.min(nextGap, earlierGap);
    long span = Math.min(gap, usual);
    long nearest =
        span == UNKNOWN && periods.recordedInterval(heldTime) == Micros.DAY ? Micros.DAY : span;
    long date = nearest >= 23 * Micros.HOUR ? date() : NO_DATE;
    if (date != NO_DATE) {
      TimeRange day = periods.dayOfDate(date);
      out.add(day.fromMicros(), day.toMicros(), heldAmount);
      return;
    }
    if (nearest == UNKNOWN ? endsRequestedDay() : isWholeDays(nearest)) {
      out.add(heldTime - (gap <= 25 * Micros.HOUR ? gap : Micros.DAY), heldTime, heldAmount);
      return;
    }
    // After missing reports, an amount covers only the usual interval. Without one, as in a log of
    // bucket tips, it covers at most the hour before it.
    boolean regular = span <= 25 * Micros.HOUR && isRegular(span, nextGap);
    span = 2 * gap <= 3 * usual ? gap : span;
    if (span < gap && 2 * gap <= 3 * interval()) {
      out.add(heldTime - gap, heldTime, heldAmount); // additional rows beside it are no outage
      return;
    }
    out.add(heldTime - (regular ? span : Math.min(span, Micros.HOUR)), heldTime, heldAmount);
  }

  private static boolean isWholeDays(long span) {
    return span >= 23 * Micros.HOUR && (span + Micros.HOUR) % Micros.DAY <= 2 * Micros.HOUR;
  }

  /** Days are requested from the hour at which an observer reads the gauge. */
  private boolean endsRequestedDay() {
    return periods.usualMicros() >= Micros.DAY && periods.day(heldTime).fromMicros() == heldTime;
  }

  /** Whether the gaps around the held report, of which the shortest is given, show a schedule. */
  private boolean isRegular(long shortest, long nextGap) {
    if (isNear(shortest, Micros.DAY)) {
      return true;
    }
    if (gap == UNKNOWN || Math.min(earlierGap, nextGap) == UNKNOWN) {
      return (shortest + Micros.MINUTE) % Micros.HOUR <= 2 * Micros.MINUTE; // the only gap
    }
    return isNear(gap, nextGap) || isNear(gap, earlierGap) || isNear(earlierGap, nextGap);
  }

  private long interval() {
    long recorded = periods.recordedInterval(heldTime);
    return recorded > 0
        ? recorded
        : Math.max(earlierInterval, ofDay.estimate(2, Micros.DAY / 4, 0));
  }

  private static boolean isNear(long a, long b) {
    return Math.abs(a - b) <= Math.min(a, b) / 10;
  }

  /** 00 UTC of the date whose midnight, in UTC or in the zone, the held time is. */
  private long date() {
    if (heldTime % Micros.DAY == 0) {
      return heldTime;
    }
    ZonedDateTime clock = Micros.local(heldTime, periods.zone());
    return clock.toLocalTime().equals(LocalTime.MIDNIGHT)
        ? clock.toLocalDate().toEpochDay() * Micros.DAY
        : NO_DATE;
  }
}
