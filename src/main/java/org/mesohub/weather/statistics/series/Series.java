package org.mesohub.weather.statistics.series;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.weather.statistics.PeriodResults;

/** One variable at one station. */
public interface Series {
  /** Adds rows {@code from} to {@code to - 1} of the batch that its input has read. */
  void add(int from, int to);

  /** Heap in use, an estimate. */
  long bytes();

  /** UCUM code of the results. */
  String unit();

  /** Whether it turned out to have no values of its variable, and so has no rows. */
  default boolean isEmpty() {
    return false;
  }

  /** Whether reported extremes are all that it has of its variable. */
  default boolean hasOnlyExtremes() {
    return false;
  }

  /** Processes the rows that are held back. Once, after the last row of all stations. */
  default void end() {}

  /**
   * Supplies the periods that have values, in time order and in parts that are not empty, then
   * null. Once, after {@link #end}.
   */
  Supplier<@Nullable PeriodResults> finish();
}
