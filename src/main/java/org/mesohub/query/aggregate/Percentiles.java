package org.mesohub.query.aggregate;

import java.util.Arrays;

/**
 * Exact percentiles from a count of each distinct value, so that memory follows a sensor's
 * resolution and not the length of its record. Not thread-safe.
 */
public final class Percentiles {
  private final LongIndex values = new LongIndex();
  private long[] counts = new long[16];
  private double[] sorted = {};
  private long total;

  public void add(double value) {
    int number = values.number(Double.doubleToLongBits(value));
    if (number == counts.length) {
      counts = Arrays.copyOf(counts, 2 * number);
    }
    counts[number]++;
    total++;
  }

  /** Interpolates linearly between ranks, as NumPy and R do by default. Needs a value. */
  public double at(double percent) {
    if (sorted.length != values.size()) {
      sorted = new double[values.size()];
      Arrays.setAll(sorted, number -> Double.longBitsToDouble(values.key(number)));
      Arrays.sort(sorted);
    }
    double rank = (total - 1) * percent / 100;
    long below = (long) rank;
    double low = ranked(below);
    return low + (rank - below) * (ranked(Math.min(below + 1, total - 1)) - low);
  }

  private double ranked(long rank) {
    int at = -1;
    for (long seen = 0; seen <= rank; ) {
      seen += counts[values.number(Double.doubleToLongBits(sorted[++at]))];
    }
    return sorted[at];
  }

  /** Heap in use. */
  public long bytes() {
    return values.bytes() + (long) Long.BYTES * (counts.length + sorted.length);
  }
}
