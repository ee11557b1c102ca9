package org.mesohub.storage.scan.aggregate;

import java.util.Arrays;

/**
 * Exact percentiles from a count of each distinct value, so that memory follows a sensor's
 * resolution and not the length of its record. Not thread-safe.
 */
public final class Percentiles {
  private static final double[] NO_VALUES = {};
  private static final long[] NO_COUNTS = {};

  /** So many values, as of a day, are cheaper to list and select from than to count and sort. */
  private static final int LISTED_MAX = 128;

  /** All values in any order, as {@link #ordered} bits, until there are too many. */
  private long[] listed = NO_COUNTS;

  private final LongIndex values = new LongIndex();
  private long[] counts = NO_COUNTS;

  /** The distinct values, and how many values are at most each, as of the last {@link #at}. */
  private double[] sorted = NO_VALUES;

  private long[] cumulative = NO_COUNTS;
  private long total;

  public void add(double value) {
    long bits = Double.doubleToLongBits(value);
    if (total < LISTED_MAX) {
      if (total == listed.length) {
        listed = Arrays.copyOf(listed, Math.max(16, 2 * listed.length));
      }
      listed[(int) total++] = ordered(bits);
      return;
    }
    if (total++ == LISTED_MAX) {
      for (long one : listed) {
        count(ordered(one));
      }
      listed = NO_COUNTS;
    }
    count(bits);
  }

  /** Maps the bits of doubles to longs of the same order, and back. */
  private static long ordered(long bits) {
    return bits ^ (bits >> (Long.SIZE - 1) >>> 1);
  }

  private void count(long bits) {
    int number = values.number(bits);
    if (number == counts.length) {
      counts = Arrays.copyOf(counts, Math.max(16, 2 * number));
    }
    counts[number]++;
  }

  /** Interpolates linearly between ranks, as NumPy and R do by default. Needs a value. */
  public double at(double percent) {
    if (total > LISTED_MAX
        && (cumulative.length == 0 || cumulative[cumulative.length - 1] != total)) {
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
    if (total <= LISTED_MAX) {
      return Double.longBitsToDouble(ordered(select((int) rank)));
    }
    int found = Arrays.binarySearch(cumulative, rank + 1);
    return sorted[found < 0 ? -found - 1 : found];
  }

  /** Quickselect. It leaves the list partitioned, so the next rank takes few steps. */
  private long select(int rank) {
    for (int from = 0, to = (int) total; ; ) {
      long pivot = listed[rank];
      int less = partition(from, to, pivot);
      if (rank < less) {
        to = less;
      } else {
        from = partition(less, to, pivot + 1);
        if (rank < from) {
          return pivot;
        }
      }
    }
  }

  /** Moves the values below a limit to the front without a branch, and returns their end. */
  private int partition(int from, int to, long limit) {
    long[] all = listed;
    int end = from;
    for (int i = from; i < to; i++) {
      long value = all[i];
      all[i] = all[end];
      all[end] = value;
      end += value < limit ? 1 : 0;
    }
    return end;
  }

  /** Removes all values, and keeps the capacity. */
  public void clear() {
    Arrays.fill(counts, 0, values.size(), 0);
    values.clear();
    sorted = NO_VALUES;
    cumulative = NO_COUNTS;
    total = 0;
  }

  /** Heap in use. */
  public long bytes() {
    return values.bytes()
        + (long) Long.BYTES * (listed.length + counts.length + 2L * sorted.length);
  }
}
