package org.mesohub.statistics.series;

import java.nio.ByteBuffer;
import org.mesohub.observation.TimeRange;

/**
 * A finished period whose coverage is not known yet.
 *
 * @param first time at which its data begins
 * @param last time at which its data ends
 * @param derived whether some value was derived
 * @param timing what the series needs for the coverage
 */
@SuppressWarnings("ArrayRecordComponent")
record Summary(
    TimeRange period, long first, long last, boolean derived, long[] timing, double[] values) {
  int bytes() {
    return Long.BYTES * (4 + timing.length + values.length) + 2 * Integer.BYTES + 1;
  }

  void write(ByteBuffer out) {
    out.putLong(period.fromMicros()).putLong(period.toMicros()).putLong(first).putLong(last);
    out.put((byte) (derived ? 1 : 0)).putInt(timing.length).putInt(values.length);
    for (long one : timing) {
      out.putLong(one);
    }
    for (double value : values) {
      out.putDouble(value);
    }
  }

  static Summary read(ByteBuffer in) {
    var summary =
        new Summary(
            new TimeRange(in.getLong(), in.getLong()),
            in.getLong(),
            in.getLong(),
            in.get() != 0,
            new long[in.getInt()],
            new double[in.getInt()]);
    for (int i = 0; i < summary.timing.length; i++) {
      summary.timing[i] = in.getLong();
    }
    for (int i = 0; i < summary.values.length; i++) {
      summary.values[i] = in.getDouble();
    }
    return summary;
  }
}
