package org.mesohub.storage.scan.aggregate;

import java.util.Arrays;
import java.util.function.LongUnaryOperator;
import org.mesohub.Internal;

/** Groups by a bucket of times, or of other values that are ordered as longs. */
public final class TimeKey extends GroupKey {
  private final LongUnaryOperator bucketOf;
  private final LongUnaryOperator lastOf;
  private final LongIndex buckets = new LongIndex();
  private long[] timeMicros = {};

  /** All times from {@code first} to {@code last} are known to be in {@code bucket}. */
  private long first = 1;

  private long last;
  private long bucket;

  /** Rows known to share a bucket: a run is asked for again wherever a later key cuts it. */
  private int runFrom;

  private int runTo;

  /** By number, for {@link #numberOf}: the times that are known to be in the bucket. */
  private long[] firsts = {};

  private long[] lasts = {};
  private int known;
  private int recent;

  /**
   * @param bucketOf the bucket of a time in microseconds, by which groups are also sorted; every
   *     time between two of one bucket must be in that bucket
   */
  public TimeKey(LongUnaryOperator bucketOf) {
    this(bucketOf, LongUnaryOperator.identity());
  }

  /**
   * @param lastOf estimates the last time in the bucket of a time, which saves computing the bucket
   *     of every row; a wrong estimate costs only time
   */
  public TimeKey(LongUnaryOperator bucketOf, LongUnaryOperator lastOf) {
    this.bucketOf = bucketOf;
    this.lastOf = lastOf;
  }

  /** Sets the column of the current batch; its times may be in any order. */
  public void read(long[] timeMicros) {
    this.timeMicros = timeMicros;
    runTo = 0;
  }

  /**
   * The number of a time's bucket, from 0 in the order of first occurrence. A series that passes
   * through the buckets of an earlier one computes none of them.
   */
  @Internal
  public int numberOf(long time) {
    for (int number = recent; number <= recent + 1 && number < known; number++) {
      if (time >= firsts[number] && time <= lasts[number]) {
        recent = number;
        return number;
      }
    }
    recent = buckets.number(bucket(time));
    if (recent == known) {
      firsts = known == firsts.length ? Arrays.copyOf(firsts, 2 * known + 16) : firsts;
      lasts = known == lasts.length ? Arrays.copyOf(lasts, firsts.length) : lasts;
      firsts[known] = first;
      lasts[known++] = last;
    }
    firsts[recent] = Math.min(firsts[recent], first);
    lasts[recent] = Math.max(lasts[recent], last);
    return recent;
  }

  /** The latest time that is known to be in a bucket of {@link #numberOf}. */
  @Internal
  public long knownLast(int number) {
    return lasts[number];
  }

  @Override
  int runEnd(int from, int to) {
    long[] times = timeMicros;
    long own = bucket(times[from]);
    int row = from >= runFrom && from < runTo ? Math.min(runTo, to) : from + 1;
    for (; row < to; row++) {
      long time = times[row];
      if ((time < first || time > last) && !extend(time, own)) {
        break;
      }
    }
    runFrom = from;
    runTo = row;
    return row;
  }

  private long bucket(long time) {
    if (time < first || time > last) {
      seek(time);
    }
    return bucket;
  }

  private void seek(long time) {
    long own = bucketOf.applyAsLong(time);
    if (own == bucket && first <= last) {
      widen(time);
      return;
    }
    bucket = own;
    first = time;
    last = time;
    long estimate = lastOf.applyAsLong(time);
    if (estimate > time) {
      extend(estimate, own);
    }
  }

  /** Widens the known interval to a time if that is in the same bucket. */
  private boolean extend(long time, long own) {
    if (bucketOf.applyAsLong(time) != own) {
      return false;
    }
    widen(time);
    return true;
  }

  private void widen(long time) {
    first = Math.min(first, time);
    last = Math.max(last, time);
  }

  @Override
  int number(int row) {
    return buckets.number(bucket(timeMicros[row]));
  }

  @Override
  int[] ranks() {
    var sorted = new long[buckets.size()];
    Arrays.setAll(sorted, buckets::key);
    Arrays.sort(sorted);
    var ranks = new int[sorted.length];
    for (int rank = 0; rank < ranks.length; rank++) {
      ranks[buckets.number(sorted[rank])] = rank;
    }
    return ranks;
  }

  @Override
  long bytes() {
    return buckets.bytes();
  }
}
