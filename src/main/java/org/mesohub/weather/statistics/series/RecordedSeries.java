package org.mesohub.weather.statistics.series;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.weather.statistics.PeriodResults;
import org.mesohub.weather.statistics.days.DayTable;

/** A series that keeps its finished days for a stored table, and has no results. */
abstract class RecordedSeries implements Series {
  final DayTable table = new DayTable();

  /** After {@link #end}; null if requests must read the station's rows. */
  abstract @Nullable DayBlock block();

  @Override
  public final Supplier<@Nullable PeriodResults> finish() {
    throw new IllegalStateException("a recorded series has a block instead of results");
  }

  @Override
  public final String unit() {
    throw new IllegalStateException("a recorded series has its unit in its block");
  }
}
