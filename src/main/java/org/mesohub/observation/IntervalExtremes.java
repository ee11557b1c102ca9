package org.mesohub.observation;

import java.util.List;

/** The dictionary's variables for the minimum and maximum of another over an interval. */
public final class IntervalExtremes {
  /** The local hour at which a day is usually coldest. */
  public static final int COLDEST_HOUR = 5;

  private static final List<String> SUFFIXES = List.of("_minimum", "_maximum");

  /** The length of a day on which the clocks go forward. */
  private static final int DAY_SECONDS_MIN = 23 * 3_600;

  private IntervalExtremes() {}

  /** Those of a variable, the minimum first. */
  public static List<String> of(String variable) {
    return SUFFIXES.stream().map(variable::concat).filter(IntervalExtremes::includes).toList();
  }

  public static boolean includes(String variable) {
    return SUFFIXES.stream().anyMatch(variable::endsWith)
        && VariableDictionary.variable(variable).isPresent();
  }

  /** Whether each value of a column covers a day or more. */
  public static boolean coversDay(Column column) {
    return column.intervalSeconds() >= DAY_SECONDS_MIN;
  }

  /** Whether a column holds minimum temperatures of 24 hours. */
  public static boolean isDailyLow(Column column) {
    return coversDay(column)
        && column.intervalSeconds() < 2 * DAY_SECONDS_MIN
        && LoggedStatistic.asExtreme(column).variable().endsWith("_temperature_minimum");
  }

  /** Whether a time may be that of a morning's reading: summaries come just before midnight. */
  public static boolean mayBeReading(long timeMicros) {
    int minute = Math.floorMod(Math.floorDiv(timeMicros, 60_000_000L), 60);
    return minute <= 50 && minute % 15 != 14;
  }
}
