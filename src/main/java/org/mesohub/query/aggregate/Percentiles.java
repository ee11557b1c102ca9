package org.mesohub.query.aggregate;

import java.util.Arrays;
import org.mesohub.Internal;

/**
 * Exact percentiles from a count of each distinct value, so that memory follows a sensor's
 * resolution and not the length of its record. Not thread-safe.
 */
public final class Percentiles {
  private static final double[] NO_VALUES = {};
  private static final long[] NO_COUNTS = {};

  private final LongIndex values = new LongIndex();
  private long[] counts = new long[16];

  /** The distinct values, and how many values are at most each, as of the last {@link #at}. */
  private double[] sorted = NO_VALUES;

  private long[] cumulative = NO_COUNTS;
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
    if (cumulative.length == 0 || cumulative[cumulative.length - 1] != total) {
      sort();
    }
    double rank = (total - 1) * percent / 100;
    long below = (long) rank;
    double low = ranked(below);
    return low + (rank - below) * (ranked(Math.min(below + 1, total - 1)) - low);
  }

  private void sort() {
    sorted = new double[values.size()];
    cumulative = new long[sorted.length];
    Arrays.setAll(sorted, number -> Double.longBitsToDouble(values.key(number)));
    Arrays.sort(sorted);
    long seen = 0;
    for (int at = 0; at < sorted.length; at++) {
      seen += counts[values.number(Double.doubleToLongBits(sorted[at]))];
      cumulative[at] = seen;
    }
  }

  private double ranked(long rank) {
    int found = Arrays.binarySearch(cumulative, rank + 1);
    return sorted[found < 0 ? -found - 1 : found];
  }

  /** Removes all values, and keeps the capacity. */
  @Internal(shared = true)
  public void clear() {
    Arrays.fill(counts, 0, values.size(), 0);
    values.clear();
    sorted = NO_VALUES;
    cumulative = NO_COUNTS;
    total = 0;
  }

  /** Heap in use. */
  public long bytes() {
    return values.bytes() + (long) Long.BYTES * (counts.length + 2L * sorted.length);
  }
}
