package org.mesohub.weather.statistics.series;

import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.weather.statistics.time.Periods;

/**
 * An input whose series can take finished days from a stored block. The block was made with the
 * same subject, calendar and checks, but with any header and over an unlimited range.
 */
public interface StorableInput extends SeriesInput {
  /** Whether blocks can serve its request and header. */
  boolean isStorable();

  /**
   * As {@link #open}, for a series that ends in a {@link #block}.
   *
   * @param period the days for which that will stand in
   */
  @Nullable Series record(
      int from, int to, Supplier<Periods> periods, TimeRange period, PeriodStore store);

  /** Ends a series from {@link #record}; null if the station needs its rows. */
  static @Nullable DayBlock block(Series series) {
    series.end();
    return ((RecordedSeries) series).block();
  }

  /** Whether a station may have values of it, although it has only the blocks of other names. */
  default boolean needsRows(Set<String> blocks) {
    return false;
  }

  /** Whether {@link #skip} would give the result of the rows. Changes nothing. */
  boolean accepts(@Nullable Series series, DayBlock block, TimeRange days, Periods periods);

  /**
   * Takes some days from a block, after all earlier ones.
   *
   * @param series null if the station has had no value
   * @param days whole local days, none of which the requested range cuts
   * @return the series, which is opened if necessary
   */
  @Nullable Series skip(
      @Nullable Series series, DayBlock block, TimeRange days, Periods periods, PeriodStore store);
}
