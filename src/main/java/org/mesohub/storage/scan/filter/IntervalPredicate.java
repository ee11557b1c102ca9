package org.mesohub.storage.scan.filter;

import java.util.List;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.Bounds;
import org.mesohub.storage.scan.RowTests;
import org.mesohub.storage.scan.result.ColumnarRows;

/** A {@link RowTests.Interval}, compiled for the columns of a plan. Thread-safe. */
record IntervalPredicate(RowTests.Interval test, ShownColumn column) {

  boolean mayMatch(ZoneMap stats) {
    Bounds bounds = column.bounds(stats);
    if (bounds != null
        && (test.outside()
            ? bounds.min() < test.min() || bounds.max() > test.max()
            : bounds.min() <= test.max() && bounds.max() >= test.min())) {
      return true;
    }
    StationKey station = stats.onlyStation();
    return station == null
        ? test.missing() != null
        : !missing(station).isEmpty() && !column.isFull(stats);
  }

  /** Whether every row of one station surely passes. */
  private boolean allMatch(ZoneMap stats, StationKey station) {
    Bounds bounds = column.bounds(stats);
    boolean values =
        bounds == null
            || (test.outside()
                ? bounds.max() < test.min() || bounds.min() > test.max()
                : bounds.min() >= test.min() && bounds.max() <= test.max());
    return values && (missing(station).contains(TimeRange.ALL) || column.isFull(stats));
  }

  private List<TimeRange> missing(StationKey station) {
    return test.missing() == null ? List.of() : test.missing().apply(station);
  }

  /** Clears {@code keep} where a row does not pass. */
  void narrow(ColumnarRows cells, int rows, boolean[] keep) {
    if (cells instanceof ZoneMap stats
        && stats.onlyStation() != null
        && allMatch(stats, stats.onlyStation())) {
      return;
    }
    double[] values = column.values(cells, rows).numbers();
    double min = test.min();
    double max = test.max();
    if (!test.outside() && test.missing() == null) {
      narrow(values, min, max, keep);
      return;
    }
    int[] codes = cells.station();
    List<TimeRange> passing = List.of();
    for (int row = 0, known = -1; row < rows; row++) {
      if (!Double.isNaN(values[row])) {
        keep[row] &= (values[row] >= min && values[row] <= max) != test.outside();
      } else if (keep[row]) {
        passing = codes[row] == known ? passing : missing(cells.stationAt(row));
        known = codes[row];
        keep[row] = contains(passing, cells.timeMicros()[row]);
      }
    }
  }

  @SuppressWarnings("ShortCircuitBoolean") // without branches, which values cannot predict
  private static void narrow(double[] values, double min, double max, boolean[] keep) {
    for (int row = 0; row < values.length; row++) {
      keep[row] &= values[row] >= min & values[row] <= max;
    }
  }

  private static boolean contains(List<TimeRange> ranges, long micros) {
    for (int i = 0; i < ranges.size(); i++) {
      if (ranges.get(i).contains(micros)) {
        return true;
      }
    }
    return false;
  }
}
