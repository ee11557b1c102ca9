package org.mesohub.format.binary.netcdf;

import java.time.LocalDate;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.binary.cf.CfColumns;
import org.mesohub.format.binary.netcdf.Header.Variable;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.observation.Day;

/** The times of the observations and their bounds (CF 7.1), in microseconds since 1970. */
final class TimeCoordinate {
  static final long NONE = Long.MIN_VALUE;

  /** Distinct lengths of bounds; each makes a column of each variable. */
  static final int LENGTHS_MAX = 32;

  private static final double MICROS_PER_SECOND = 1e6;

  private static final long MICROS_PER_MINUTE = 60_000_000;

  /** The most by which a local month begins before that of UTC. */
  private static final long ZONE_LEAD_MICROS = 14 * 60 * MICROS_PER_MINUTE;

  private final String name;
  private final TimeAxis axis;
  private final Values times;
  private final TimeAxis boundsAxis;
  private final @Nullable Values bounds;
  private final long boundsStride;
  private final TreeSet<Integer> lengths = new TreeSet<>();
  private boolean atMidnight = true;
  private long previous = NONE;
  private long stepMin = Long.MAX_VALUE;

  /**
   * @param boundsAxis that of the time, unless the bounds have their own units
   * @param boundsStride from the first bound to the second
   */
  TimeCoordinate(
      Variable time,
      Values times,
      TimeAxis boundsAxis,
      @Nullable Values bounds,
      long boundsStride) {
    this.name = time.name();
    this.axis = TimeAxis.of(time);
    this.times = times;
    this.boundsAxis = boundsAxis;
    this.bounds = bounds;
    this.boundsStride = boundsStride;
  }

  long time(long station, long row) {
    double value = times.number(times.index(station, row));
    return Double.isNaN(value) ? NONE : axis.micros(value);
  }

  /** The end of the bounds, to the second; 23:59 for a month or a bare date, as in tables. */
  long end(long station, long row) {
    if (bounds == null) {
      return time(station, row) + Day.MICROS - MICROS_PER_MINUTE;
    }
    long first = bound(bounds, station, row, 0);
    long second = bound(bounds, station, row, 1);
    if (first == NONE || second == NONE || first == second) {
      return time(station, row);
    }
    long end = Math.round(Math.max(first, second) / MICROS_PER_SECOND) * (long) MICROS_PER_SECOND;
    return isMonth(first, second) ? end - MICROS_PER_MINUTE : end;
  }

  /** The length of the bounds; 0 if one is missing. */
  int seconds(long station, long row) {
    if (bounds == null) {
      return (int) (Day.MICROS / MICROS_PER_SECOND);
    }
    long first = bound(bounds, station, row, 0);
    long second = bound(bounds, station, row, 1);
    if (first == NONE || second == NONE) {
      return 0;
    }
    return isMonth(first, second)
        ? ColumnNames.MONTH_SECONDS
        : (int) Math.min(999_999_999, Math.round(Math.abs(second - first) / MICROS_PER_SECOND));
  }

  private static boolean isMonth(long first, long second) {
    long days = Math.abs(second - first) / Day.MICROS;
    return days >= 27 && days <= 31 && beginsMonth(first) && beginsMonth(second);
  }

  private static boolean beginsMonth(long micros) {
    return LocalDate.ofEpochDay(Math.floorDiv(micros + ZONE_LEAD_MICROS, Day.MICROS))
            .getDayOfMonth()
        == 1;
  }

  /** Whether the surveyed bounds have too many lengths to give intervals. */
  boolean isIrregular() {
    return lengths.size() > LENGTHS_MAX;
  }

  private long bound(Values from, long station, long row, int which) {
    double value = from.number(from.index(station, row) + which * boundsStride);
    return Double.isNaN(value) ? NONE : boundsAxis.micros(value);
  }

  /** Finds the lengths of the bounds in a pass over the observations. */
  CfColumns.Time survey(Consumer<Geometry.Visitor> walk) {
    walk.accept(this::observe);
    if (bounds != null) {
      return new CfColumns.Time(name, isIrregular() ? List.of(0) : List.copyOf(lengths), false);
    }
    boolean isDaily =
        stepMin == Day.MICROS || (stepMin == Long.MAX_VALUE && axis.microsPerUnit() == Day.MICROS);
    return new CfColumns.Time(name, atMidnight && isDaily ? List.copyOf(lengths) : List.of(), true);
  }

  private void observe(long station, long row) {
    long time = time(station, row);
    if (time == NONE) {
      return;
    }
    atMidnight &= time % Day.MICROS == 0;
    if (previous != NONE && time != previous) {
      stepMin = Math.min(stepMin, Math.abs(time - previous));
    }
    previous = time;
    if (!isIrregular()) {
      lengths.add(seconds(station, row));
    }
  }
}
