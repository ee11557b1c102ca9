package org.mesohub.weather.check;

import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;

/**
 * The reads that the checks need. Calls block, and return adjusted values. They may return more
 * stations than were requested.
 */
public interface Observations {
  /**
   * The precipitation of one UTC day, as statistics define it.
   *
   * @param steps null if none of its steps is in doubt
   */
  record DailyTotal(
      StationKey station,
      Day day,
      double millimetres,
      double coverage,
      @Nullable DoubtfulSteps steps) {}

  /**
   * Steps of a gauge that may be rain or a fault, with the times of their first and last readings.
   */
  record DoubtfulSteps(double millimetres, long firstMicros, long lastMicros) {}

  /** Charges the heap of what one step makes of the rows; throws if it is too much. */
  default void hold(long bytes) {}

  /** Reads rows of any station, in time order for each. */
  void read(
      Set<StationKey> stations,
      Set<String> variables,
      TimeRange range,
      Consumer<ObservationBatch> rows);

  /** As {@link #read}, in the same units, but only the rows that the caller wants checked. */
  default void readSelected(
      Set<StationKey> stations,
      Set<String> variables,
      TimeRange range,
      Consumer<ObservationBatch> rows) {
    read(stations, variables, range, rows);
  }

  /** Reads the totals of whole days, without values that are flagged bad. */
  void readTotals(Set<StationKey> stations, TimeRange range, Consumer<DailyTotal> totals);

  /** As {@link #readTotals}, but ignores flags and adjustments if the source has any. */
  default void readRawTotals(
      Set<StationKey> stations, TimeRange range, Consumer<DailyTotal> totals) {
    readTotals(stations, range, totals);
  }
}
