package org.mesohub.observation;

import java.util.List;
import org.mesohub.Internal;

/** The dictionary's variables for the minimum and maximum of another over an interval. */
@Internal(shared = true)
public final class IntervalExtremes {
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
}
