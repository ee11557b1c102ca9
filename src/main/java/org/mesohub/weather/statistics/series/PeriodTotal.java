package org.mesohub.weather.statistics.series;

import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.days.Evidence;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/**
 * A period that {@link PeriodTotals} has finished. Depths are in millimetres, and NaN stands for
 * unknown.
 */
record PeriodTotal(PeriodEntry entry) {
  /** The positions of the entry's words, in the order in which they are written. */
  private static final int COUNT = 0;

  private static final int KIND = 1;
  private static final int COVERED = 2;
  private static final int LAST_LENGTH = 3;
  private static final int IS_READ_DAILY = 4;
  private static final int RUN_START = 5;
  private static final int RUN_END = 6;
  private static final int SUM = 7;
  private static final int TRACE = 8;
  private static final int WET_DAYS = 9;
  private static final int WETTEST = 10;
  private static final int WETTEST_START = 11;
  private static final int LONG_SUM = 12;
  private static final int LONG_START = 13;
  private static final int LONG_END = 14;

  long count() {
    return entry.word(COUNT);
  }

  /** The kind of report that contributes most. */
  int kind() {
    return (int) entry.word(KIND);
  }

  double value(Measure measure, Units.Conversion conversion) {
    if (count() == 0 && measure != Measure.COUNT && !measure.is(Measure.Trait.LONG)) {
      return Double.NaN;
    }
    return switch (measure) {
      case LONG_SUM -> Digits.round(conversion.apply(entry.number(LONG_SUM)));
      case LONG_START -> entry.number(LONG_START);
      case LONG_END -> entry.number(LONG_END);
      case SUM -> Digits.round(conversion.apply(entry.number(SUM)));
      case TRACE -> entry.number(TRACE);
      case DAYS -> entry.number(WET_DAYS);
      case MAX -> Digits.round(conversion.apply(entry.number(WETTEST)));
      case MAX_TIME -> entry.number(WETTEST_START);
      case COUNT -> (double) count();
      case FIRST_TIME -> (double) entry.first();
      case LAST_TIME -> (double) entry.last();
      case RUN_START -> (double) entry.word(RUN_START);
      case RUN_END -> (double) entry.word(RUN_END);
      default -> Double.NaN;
    };
  }

  /**
   * The period in the days of a gauge that is read once a day. A period of other amounts, or one
   * that the range cuts within a day, stays as it is.
   */
  TimeRange inOwnDays(TimeRange period, Periods periods) {
    if (entry.word(IS_READ_DAILY) == 0 || count() == 0) {
      return period;
    }
    long first = entry.first();
    long last = entry.last();
    long before = first - periods.day(Micros.anchor(first, first + Micros.DAY)).fromMicros();
    long after = last - periods.day(Micros.anchor(last - Micros.DAY, last)).toMicros();
    TimeRange asked = period.intersect(periods.range());
    boolean movesStart = periods.beginsDay(asked.fromMicros());
    boolean movesEnd = periods.beginsDay(asked.toMicros());
    if (Math.max(Math.abs(before), Math.abs(after)) <= Micros.LAG
        || (!movesStart && periods.hasStart())
        || (!movesEnd && periods.hasEnd())) {
      return period;
    }
    return new TimeRange(
        period.fromMicros() + (movesStart ? before : 0),
        period.toMicros() + (movesEnd ? after : 0));
  }

  /**
   * Time in the total that was not asked for counts against it.
   *
   * @param asked the part of the period that was
   */
  double coverage(TimeRange period, TimeRange asked, Periods periods) {
    long before = asked.fromMicros() - entry.first();
    long after = entry.last() - asked.toMicros();
    long overhang =
        overhang(before, asked.fromMicros(), periods) + overhang(after, asked.toMicros(), periods);
    long elapsed = periods.elapsed(period, entry.last(), entry.word(LAST_LENGTH));
    return Digits.share((double) (entry.word(COVERED) - overhang) / (double) (elapsed + overhang));
  }

  /** Hourly amounts need not end on the hour, and a day may be one of standard time. */
  private long overhang(long micros, long bound, Periods periods) {
    boolean fits =
        micros <= Micros.LAG
            && (micros <= Evidence.EDGE
                || entry.word(LAST_LENGTH) <= Micros.LAG
                || periods.beginsDay(bound));
    return fits ? 0 : micros;
  }
}
