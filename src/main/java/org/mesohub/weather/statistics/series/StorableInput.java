package org.mesohub.weather.statistics.series;

import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.DaySummaries.Skipped;
import org.mesohub.weather.statistics.time.Periods;

/**
 * An input whose series can take a stored block in place of the rows of some UTC days. The block
 * was made with the same subject, calendar and checks, but with any header, by day and over an
 * unlimited range. It saw the same rows on those days and on the six days to either side.
 */
public interface StorableInput extends SeriesInput {
  /** Whether blocks can serve its request and header. */
  boolean isStorable();

  /** Announces, before the first row, that its series will be asked for their {@link #block}. */
  void startRecording();

  /** After {@link Series#end}, in place of its results; null if the station needs its rows. */
  @Nullable DayBlock block(Series series);

  /** Whether {@link #skip} would give the result of the rows. Changes nothing. */
  boolean accepts(@Nullable Series series, DayBlock block, TimeRange days, Periods periods);

  /**
   * Takes a block between the rows or blocks before and after it.
   *
   * @param series null if the station has had no value
   * @param rows at least two days within the requested range
   * @return the series, which is opened if necessary
   */
  @Nullable Series skip(
      @Nullable Series series, DayBlock block, Skipped rows, Periods periods, PeriodStore store);
}
