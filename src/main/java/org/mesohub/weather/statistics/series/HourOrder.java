package org.mesohub.weather.statistics.series;

import java.time.LocalTime;
import java.util.Arrays;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/** A stable counting sort of one station's rows by the local hour of the day. */
final class HourOrder {
  static final int HOURS = 24;

  /** By hour, the position in {@link #rows} after its last row. */
  final int[] ends = new int[HOURS];

  int[] rows = {};

  /** By row, its hour of the day. */
  byte[] hour = {};

  /** By row, the time at which its hour starts. */
  long[] start = {};

  /**
   * @param shift from the time of a row back to the instant that decides its hour
   */
  void sort(long[] times, int from, int to, long shift, Periods hours) {
    if (rows.length < to) {
      rows = new int[times.length];
      hour = new byte[times.length];
      start = new long[times.length];
    }
    Arrays.fill(ends, 0);
    for (int row = from, end; row < to; row = end) {
      TimeRange day = hours.day(times[row] - shift);
      end = RunBounds.after(times, row + 1, to, day.toMicros() + shift - 1);
      boolean changesClock = Micros.length(day) != Micros.DAY;
      for (int i = row; i < end; i++) {
        long elapsed = (times[i] - shift - day.fromMicros()) / Micros.HOUR;
        // A time lies beyond its day if clocks were set back across midnight.
        if (changesClock || elapsed >= HOURS) {
          LocalTime clock = Micros.local(times[i] - shift, hours.zone()).toLocalTime();
          hour[i] = (byte) clock.getHour();
          start[i] = times[i] - shift - clock.toNanoOfDay() / 1_000 % Micros.HOUR;
        } else {
          hour[i] = (byte) elapsed;
          start[i] = day.fromMicros() + elapsed * Micros.HOUR;
        }
        ends[hour[i]]++;
      }
    }
    for (int i = 0, before = 0; i < HOURS; i++) {
      int count = ends[i];
      ends[i] = before;
      before += count;
    }
    for (int row = from; row < to; row++) {
      rows[ends[hour[row]]++] = row;
    }
  }
}
