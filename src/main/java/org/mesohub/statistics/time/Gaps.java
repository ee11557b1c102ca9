package org.mesohub.statistics.time;

import java.util.Arrays;

/** A histogram of the times between consecutive values. Not thread-safe. */
public final class Gaps {
  /** Occurrences of a gap from which a period has a reporting interval of its own. */
  private static final int REGULAR = 20;

  /** Pairs of a gap and its count. */
  private long[] pairs;

  private int size;

  public Gaps() {
    pairs = new long[2];
  }

  /** From {@link #drain}. */
  public Gaps(long[] pairs) {
    this.pairs = pairs;
    this.size = pairs.length;
  }

  /** Gaps are rounded, so that jitter does not hide the reporting interval. */
  public void add(long micros, long count) {
    long gap =
        micros < 45 * Micros.SECOND
            ? Math.max(1, (micros + Micros.SECOND / 2) / Micros.SECOND) * Micros.SECOND
            : (micros + Micros.MINUTE / 2) / Micros.MINUTE * Micros.MINUTE;
    int at = 0;
    while (at < size && pairs[at] != gap) {
      at += 2;
    }
    if (at == size) {
      size += 2;
      pairs = size > pairs.length ? Arrays.copyOf(pairs, 2 * size) : pairs;
      pairs[at] = gap;
      pairs[at + 1] = 0;
    }
    pairs[at + 1] += count;
  }

  /** Returns the content and starts again. */
  public long[] drain() {
    long[] content = Arrays.copyOf(pairs, size);
    size = 0;
    return content;
  }

  /** The reporting interval of a whole series; an hour if its gaps show none. */
  public long cadence() {
    boolean daily = mode(1, 25 * Micros.HOUR, 0) >= 23 * Micros.HOUR;
    return mode(2, Micros.DAY, daily ? Micros.DAY : Micros.HOUR);
  }

  /** That of one period, because stations change theirs over the years. */
  public long cadence(long ofSeries) {
    return mode(REGULAR, Math.max(ofSeries, 3 * Micros.HOUR), ofSeries);
  }

  private long mode(long countMin, long gapMax, long otherwise) {
    long best = 0;
    long most = countMin - 1;
    for (int at = 0; at < size; at += 2) {
      long count = pairs[at + 1];
      if (pairs[at] <= gapMax && (count > most || (count == most && pairs[at] < best))) {
        best = pairs[at];
        most = count;
      }
    }
    return best == 0 ? otherwise : best;
  }

  /** The time that lacks reports: of each gap above 1.5 intervals, all but one interval. */
  public long uncovered(long cadence) {
    long sum = 0;
    for (int at = 0; at < size; at += 2) {
      sum += 2 * pairs[at] > 3 * cadence ? (pairs[at] - cadence) * pairs[at + 1] : 0;
    }
    return sum;
  }

  public long bytes() {
    return (long) Long.BYTES * pairs.length;
  }
}
