package org.mesohub.weather.check;

import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * Allocates the arrays that have a slot for each hour, and charges them first. Their size follows
 * the time between a site's first and last row, so no count of rows can predict it.
 */
final class HourArrays {
  /** G1, the default collector, gives whole regions to an array of half a region or more. */
  private static final long REGION_BYTES = 1 << 20;

  private final LongConsumer hold;
  private long bytes;

  /**
   * @param hold is given the bytes of all arrays, and throws if they are too many
   */
  HourArrays(LongConsumer hold) {
    this.hold = hold;
  }

  float[] allocate(int hours) {
    return grow(new float[0], hours);
  }

  /** Returns a longer copy, which replaces the array. */
  float[] grow(float[] old, int hours) {
    charge(heapBytes(hours) - heapBytes(old.length));
    return Arrays.copyOf(old, hours);
  }

  /** Charges what lives as long as the arrays. */
  void charge(long more) {
    bytes += more;
    hold.accept(bytes);
  }

  private static long heapBytes(int hours) {
    long payload = (long) Float.BYTES * hours;
    return payload < REGION_BYTES / 2 ? payload : (payload / REGION_BYTES + 1) * REGION_BYTES;
  }
}
