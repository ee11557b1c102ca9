package org.mesohub.observation.rules;

import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;

/**
 * The times of the rows that a rule covers. A summary of a day or more is stamped at its end, in a
 * zone that need not be the rule's, so a rule for dates covers it by the middle of its last day.
 *
 * <p>The column {@code table_date} alone cannot decide the day of a summary, because the tables of
 * loggers lack it.
 */
public final class RulePeriod {
  private static final long MINUTE = 60_000_000L;
  private static final long HOUR = 60 * MINUTE;

  /** Offsets from UTC are multiples of this. */
  private static final long OFFSET_STEP = 15 * MINUTE;

  /** A time of day stands for zones 24 hours apart; those up to this offset are assumed. */
  private static final long OFFSET_MAX = 13 * HOUR;

  private RulePeriod() {}

  /**
   * The zone in which a rule covers a column's values by their {@link Assignment}; null if it goes
   * by their rows.
   */
  public static @Nullable ZoneId daysZone(Edit edit, Column column) {
    return edit.change() instanceof Change.Rule rule
            && rule.isOfDays()
            && Assignment.hasDays(column)
        ? ZoneId.of(rule.daysZone())
        : null;
  }

  /**
   * The times of the rows whose values of a column a rule covers. For a rule of days, those of
   * daily tables and of long extremes of temperature may differ.
   */
  public static TimeRange rows(Edit edit, Column column) {
    return daysZone(edit, column) == null
        ? rows(edit.period(), edit.change() instanceof Change.Adjust, column)
        : rowsOfDays(edit.period(), column);
  }

  /** The same for a rule of days. */
  public static TimeRange rowsOfDays(TimeRange period, Column column) {
    long interval = column.intervalSeconds() * 1_000_000L;
    long shift =
        -(interval == 0
            ? Assignment.of(column, 0, null, ZoneOffset.UTC)
            : Assignment.ofInterval(-interval, 0));
    return moved(period, period.fromMicros() + shift, period.toMicros() + shift);
  }

  /**
   * Whether a rule covers a value.
   *
   * @param tableDate that of its row; null for none
   */
  public static boolean covers(Edit edit, Column column, long time, @Nullable LocalDate tableDate) {
    ZoneId zone = daysZone(edit, column);
    return zone == null
        ? covers(edit.period(), edit.change() instanceof Change.Adjust, column, time)
        : edit.period().contains(Assignment.of(column, time, tableDate, zone))
            || coversAcrossMidnight(edit, column, time, zone);
  }

  /**
   * A flag of days by value also covers an extreme that may count for them, if more than an hour of
   * it lies in them.
   */
  private static boolean coversAcrossMidnight(Edit edit, Column column, long time, ZoneId zone) {
    long start = time - column.intervalSeconds() * 1_000_000L;
    return ((Change.Rule) edit.change()).isByValue()
        && (edit.period().contains(start + HOUR) || edit.period().contains(time - HOUR - 1))
        && Assignment.goesBySamples(column, time, zone);
  }

  /** The same for a rule that goes by rows. */
  public static TimeRange rows(TimeRange period, boolean adjusts, Column column) {
    return IntervalExtremes.coversDay(column) ? summaries(period, adjusts) : period;
  }

  /** As {@link #rows}, but a minimum that is read in the morning has that morning's date. */
  private static boolean covers(TimeRange period, boolean adjusts, Column column, long time) {
    return isReading(period, adjusts, column, time)
        ? period.contains(time - IntervalExtremes.COLDEST_HOUR * HOUR)
        : rows(period, adjusts, column).contains(time);
  }

  /**
   * Whether a rule dates a value by its last morning. Only local dates show when that is, since UTC
   * stands for any zone. A flag covers every reading that includes some of its period.
   */
  public static boolean isReading(TimeRange period, boolean adjusts, Column column, long time) {
    return adjusts
        && isDates(period)
        && !hasBoundsOn(period, Day.MICROS)
        && IntervalExtremes.mayBeReading(time)
        && IntervalExtremes.isDailyLow(column);
  }

  /** The times of all rows that an edit may concern. */
  public static TimeRange reach(Edit edit) {
    TimeRange period = edit.period();
    if (edit.change() instanceof Change.Rule rule && rule.isOfDays()) {
      return moved(
          period, period.fromMicros() - Assignment.REACH, period.toMicros() + Assignment.REACH);
    }
    return edit.change() instanceof Change.Rule rule
        ? new TimeRange(
            period.fromMicros(), summaries(period, rule instanceof Change.Adjust).toMicros())
        : period;
  }

  /**
   * The times of the summaries that a rule covers; neither bound precedes the period's. A period
   * shorter than a day points at rows. The bounds of a flag, other than 00 UTC, may be local
   * midnights or times of day, so it covers every day that includes some of its period.
   */
  static TimeRange summaries(TimeRange period, boolean adjusts) {
    if (isShort(period)) {
      return period;
    }
    if (adjusts || hasBoundsOn(period, Day.MICROS)) {
      return moved(period, firstSummary(period.fromMicros()), firstSummary(period.toMicros()));
    }
    long from = period.fromMicros();
    long to = period.toMicros();
    // A summary that is stamped at the start ends there. The day after the end may have 23 hours.
    return to % MINUTE == 0 && !Assignment.isLastMinute(to)
        ? moved(period, from % OFFSET_STEP == 0 ? from + 1 : from, to + Day.MICROS - HOUR - MINUTE)
        : period;
  }

  /** Whether a period has its bounds at 00 UTC, or consists of whole days of some zone. */
  public static boolean isDates(TimeRange period) {
    long length = period.toMicros() - period.fromMicros();
    return hasBoundsOn(period, Day.MICROS)
        || (!isShort(period)
            && hasBoundsOn(period, OFFSET_STEP)
            && (length + HOUR) % Day.MICROS <= 2 * HOUR);
  }

  /** The date of a daily summary that states none, by the time at which it ends. */
  public static LocalDate dateOfSummary(long timeMicros) {
    return LocalDate.ofEpochDay(Day.epochDayOf(timeMicros + MINUTE + OFFSET_MAX) - 1L);
  }

  private static boolean isShort(TimeRange period) {
    return period.toMicros() - period.fromMicros() < Day.MICROS - HOUR;
  }

  private static boolean hasBoundsOn(TimeRange period, long step) {
    return period.fromMicros() % step == 0 && period.toMicros() % step == 0;
  }

  /**
   * The earliest time of a summary of the date that starts at a midnight: 23:59 in a zone further
   * east, and after the date before has ended in UTC.
   */
  private static long firstSummary(long midnight) {
    long inUtc = Math.floorDiv(midnight + OFFSET_MAX, Day.MICROS) * Day.MICROS;
    return Math.max(midnight + Day.MICROS - OFFSET_MAX - MINUTE, inUtc + 1);
  }

  /** Open ends stay open. */
  private static TimeRange moved(TimeRange period, long from, long to) {
    boolean isOpen = period.fromMicros() == TimeRange.TIME_MIN_MICROS;
    return new TimeRange(isOpen ? period.fromMicros() : from, to).intersect(TimeRange.ALL);
  }
}
