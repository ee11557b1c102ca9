package org.mesohub.weather.statistics.series;

import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.storage.scan.derived.HeldMean;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.days.DayColumn;
import org.mesohub.weather.statistics.days.DayTable;
import org.mesohub.weather.statistics.time.Gaps;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/**
 * Finishes the days of a series of samples: their count, their exact sum, their extremes and the
 * gaps between them. It holds only the open day. A day that the range cuts is finished in two
 * parts.
 */
final class SampleDays {
  /** What can be computed from finished days. */
  static final Set<Measure> MEASURES =
      EnumSet.of(
          Measure.MIN,
          Measure.MAX,
          Measure.MIN_TIME,
          Measure.MAX_TIME,
          Measure.MEAN,
          Measure.SUM,
          Measure.COUNT,
          Measure.MEAN_MIN,
          Measure.MEAN_MAX,
          Measure.DAYS,
          Measure.FIRST_TIME,
          Measure.LAST_TIME);

  /** Up to here, digits and their sums are exact as doubles. */
  private static final long DIGITS_MAX = 1L << 50;

  private final Periods periods;

  /** From the time of a row back to the instant that decides its day. */
  private final long shift;

  /** The instants of the days that are still to be finished. */
  private TimeRange wanted;

  /** The instants of the open day. */
  private TimeRange day = new TimeRange(Long.MIN_VALUE, Long.MIN_VALUE);

  private long count;
  private long first;
  private long last;
  private int scale;
  private long sum;
  private long low;
  private long lowTime;
  private long high;
  private long highTime;

  /** The last gaps, which are equal and not yet in {@link #gaps}. */
  private long step;

  private long steps;
  private @Nullable Gaps gaps;

  /** Whether a day's digits were too long for one row of the table. */
  private boolean hasOverflow;

  /** Whether each value holds until the next row. */
  private boolean holds;

  private double heldSum;
  private long heldMicros;
  private double heldLast;
  private long heldUntil;

  SampleDays(Periods periods, long shift) {
    this.periods = periods;
    this.shift = shift;
    // The two days on each side of the range show the reporting interval.
    TimeRange range = periods.range();
    this.wanted =
        new TimeRange(
            periods.day(range.fromMicros() - 3 * Micros.DAY / 2).fromMicros(),
            periods.day(range.toMicros() + 3 * Micros.DAY / 2).toMicros());
  }

  /** Whether the values of a plan are plain numbers of single days. */
  static boolean suit(ValuePlan plan) {
    return !plan.needsWind && plan.storedTrace == null && plan.shift <= Micros.DAY;
  }

  /**
   * Makes each value hold until the next row, as {@link HeldMean} has it. Before the first value.
   */
  void hold() {
    holds = true;
  }

  /** Takes some rows, and adds the days that they finish to a table. */
  void add(long[] times, ColumnVector.Decimals cells, int from, int to, DayTable out) {
    int end = RunBounds.after(times, from, to, wanted.toMicros() + shift - 1);
    int row = RunBounds.after(times, from, end, wanted.fromMicros() + shift - 1);
    for (int next; row < end; row = next) {
      heldUntil = Math.min(heldUntil, times[row]);
      if (times[row] - shift >= day.toMicros()) {
        finish(out);
        day = periods.partOfDay(times[row] - shift);
      }
      next = RunBounds.after(times, row + 1, end, day.toMicros() + shift - 1);
      if (holds) {
        addHeld(times, cells, row, next, out);
      } else {
        addToDay(times, cells.states(), cells.unscaled(), row, next, out);
      }
    }
  }

  private void addHeld(long[] times, ColumnVector.Decimals cells, int from, int to, DayTable out) {
    for (int row = from; row < to; row++) {
      heldUntil = Math.min(heldUntil, times[row]);
      if (cells.isPresent(row)) {
        long micros = heldUntil - last;
        addToDay(times, cells.states(), cells.unscaled(), row, row + 1, out);
        heldSum = count == 1 ? 0 : heldSum + heldLast * (double) micros;
        heldMicros = count == 1 ? 0 : heldMicros + micros;
        heldLast = QuantityCells.value(cells, row);
        heldUntil = times[row] + HeldMean.HOLD_MICROS;
      }
    }
  }

  private void addToDay(
      long[] times, byte[] states, long[] unscaled, int from, int to, DayTable out) {
    for (int row = from; row < to; row++) {
      if (states[row] < 0) {
        continue;
      }
      long digits = unscaled[row];
      if (states[row] != scale || Math.abs(digits) + Math.abs(sum) > DIGITS_MAX) {
        digits = rescaled(digits, CellState.scale(states[row]), out);
      }
      long time = times[row];
      if (count++ == 0) {
        first = time;
        low = Long.MAX_VALUE;
        high = Long.MIN_VALUE;
      } else {
        if (time - last != step) {
          endSteps();
          step = time - last;
        }
        steps++;
      }
      last = time;
      sum += digits;
      lowTime = digits < low ? time : lowTime;
      low = Math.min(low, digits);
      highTime = digits > high ? time : highTime;
      high = Math.max(high, digits);
    }
  }

  /** Gives a value and the open day one scale, or else finishes the day's row without it. */
  private long rescaled(long digits, int own, DayTable out) {
    long factor = Decimal.pow10(Math.max(0, scale - own));
    long growth = Decimal.pow10(Math.max(0, own - scale));
    double largest = count == 0 ? 0 : (double) Math.max(Math.abs(sum), Math.max(-low, high));
    if ((double) Math.abs(digits) * (double) factor + largest * (double) growth
        > (double) DIGITS_MAX) {
      hasOverflow = true;
      finish(out);
      scale = own;
      return digits;
    }
    sum *= growth;
    low *= growth;
    high *= growth;
    scale = Math.max(scale, own);
    return digits * factor;
  }

  private void endSteps() {
    if (steps > 0) {
      gaps = gaps == null ? new Gaps() : gaps;
      gaps.add(step, steps);
      steps = 0;
    }
  }

  /** Adds the open day to a table. */
  void finish(DayTable out) {
    if (count > 0) {
      out.add(first - shift);
      out.setTime(DayColumn.FIRST, first);
      out.setTime(DayColumn.LAST, last);
      out.set(DayColumn.COUNT, count);
      out.set(DayColumn.SCALE, scale);
      out.set(DayColumn.SUM, sum);
      out.set(DayColumn.LOW, low);
      out.setTime(DayColumn.LOW_TIME, lowTime);
      out.set(DayColumn.HIGH, high);
      out.setTime(DayColumn.HIGH_TIME, highTime);
      out.set(DayColumn.STEP, step);
      if (holds) {
        out.set(DayColumn.HELD_SUM, DayTable.bits(heldSum));
        out.set(DayColumn.HELD_TIME, heldMicros);
        out.set(DayColumn.HELD_LAST, DayTable.bits(heldLast));
        out.setTime(DayColumn.HELD_UNTIL, heldUntil);
      }
      if (gaps != null) {
        endSteps();
      }
      out.set(
          DayColumn.GAPS_END,
          gaps == null
              ? out.append(DayColumn.GAPS)
              : out.append(DayColumn.GAPS, gaps.drainSeconds()));
    }
    forget();
  }

  private void forget() {
    count = 0;
    sum = 0;
    steps = 0;
    gaps = null;
  }

  /** Leaves some days to a stored table, and returns those of them that it has not finished. */
  TimeRange skip(TimeRange days, DayTable out) {
    if (day.fromMicros() < days.fromMicros()) {
      finish(out);
    }
    forget();
    TimeRange taken =
        new TimeRange(day.fromMicros(), Long.MAX_VALUE).intersect(days).intersect(wanted);
    long resumed = Math.max(days.toMicros(), day.fromMicros());
    wanted = new TimeRange(Math.max(wanted.fromMicros(), resumed), wanted.toMicros());
    return taken;
  }

  boolean hasOverflow() {
    return hasOverflow;
  }

  long bytes() {
    return 150 + (gaps == null ? 0 : gaps.bytes());
  }
}
