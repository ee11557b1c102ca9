package org.mesohub.weather.statistics.days;

/**
 * The columns of a {@link DayTable}. Times are microseconds after the day's {@link #INSTANT}, and a
 * coverage counts ten-thousandths. Each kind of series fills those that it needs.
 */
public enum DayColumn {
  /** The time since 1970 that assigns the day to a period. */
  INSTANT,
  /** The bounds of its data; in a daily summary, those of the day. */
  FIRST,
  LAST,
  COUNT,
  /** The time between its samples if that is constant, or the length of its last amount. */
  STEP,
  /** The decimal places of the sum and the extremes of samples. */
  SCALE,
  SUM,
  LOW,
  LOW_TIME,
  LOW_COVERAGE,
  HIGH,
  HIGH_TIME,
  HIGH_COVERAGE,
  MEAN,
  MEAN_TIME,
  MEAN_COVERAGE,
  /**
   * Of held samples before the last: the sum of each times its duration, as {@link DayTable#bits}.
   */
  HELD_SUM,
  /** The sum of those durations. */
  HELD_TIME,
  /** Its last held sample, as {@link DayTable#bits}. */
  HELD_LAST,
  /** The time until which that holds; zero unless samples hold. */
  HELD_UNTIL,

  /** The time that its amounts cover. */
  COVERED,
  /** 1 if its amounts are only traces. */
  TRACE,
  /** The kind of its amounts, or a bit for each column that its summary is from. */
  SOURCES,
  /** The interval of a longer report of which its amount is a share; equal for none. */
  SPREAD_FIRST,
  SPREAD_LAST,
  /** What counts in place of that share where a period divides the report. */
  FINER,
  /** The position in {@link #GAPS} after its own. */
  GAPS_END,

  /**
   * A list: each gap in seconds between the samples of a day without a constant step, and its
   * count.
   */
  GAPS(true),
  /** A list of the doubtful steps of a gauge. */
  DOUBTS(true),
  /** A list: the start of each day with amounts that were left out, and their count. */
  REMOVED(true),
  /** A list of the UTC days with values, as {@code DaySet} has them; by source, after its size. */
  VALUED(true);

  /** Whether it has a length of its own, and not a cell for each day. */
  final boolean isList;

  DayColumn() {
    this(false);
  }

  DayColumn(boolean isList) {
    this.isList = isList;
  }
}
