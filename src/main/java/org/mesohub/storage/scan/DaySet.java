package org.mesohub.storage.scan;

import java.util.Arrays;
import java.util.BitSet;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;

/** Collects ascending UTC days as a column of a {@link DayBlock}: the start and end of each run. */
public final class DaySet {
  private long[] bounds = new long[2];
  private int size;

  /** Adds the day of a time. */
  public void add(long time) {
    if (size > 0 && time < bounds[size - 1]) {
      return;
    }
    long start = Day.of(time).startMicros();
    if (size == 0 || bounds[size - 1] < start) {
      bounds = size == bounds.length ? Arrays.copyOf(bounds, 2 * size) : bounds;
      bounds[size] = start;
      size += 2;
    }
    bounds[size - 1] = start + Day.MICROS;
  }

  public long[] column() {
    return Arrays.copyOf(bounds, size);
  }

  /** Sets the bits of a column's days that overlap a range, counted from the range's first day. */
  public static void mark(long[] column, TimeRange range, BitSet days) {
    int first = Day.epochDayOf(range.fromMicros());
    for (int i = 0; i < column.length; i += 2) {
      long from = Math.max(column[i], range.fromMicros());
      long to = Math.min(column[i + 1], range.toMicros());
      if (from < to) {
        days.set(Day.epochDayOf(from) - first, Day.epochDayOf(to - 1) - first + 1);
      }
    }
  }

  public static boolean overlaps(long[] column, TimeRange range) {
    for (int i = 0; i < column.length && column[i] < range.toMicros(); i += 2) {
      if (column[i + 1] > range.fromMicros()) {
        return true;
      }
    }
    return false;
  }
}
