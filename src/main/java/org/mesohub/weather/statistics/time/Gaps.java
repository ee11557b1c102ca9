package org.mesohub.weather.statistics.time;

import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/**
 * A histogram of the times between consecutive values, from which their reporting interval is
 * estimated. Not thread-safe.
 */
public final class Gaps {
  /** Occurrences from which a gap is regular, as in a day of three-hourly reports. */
  private static final int REGULAR = 7;

  /** Gaps of any length from which a period has a reporting interval of its own. */
  private static final int MANY = 20;

  /** The longest interval that a period has whatever its series does, and the longest burst. */
  private static final long OWN_MAX = 3 * Micros.HOUR;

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

  /** The reporting interval of some ascending times; 0 for fewer than two. */
  public static long intervalOf(long[] times) {
    var gaps = new Gaps();
    for (int i = 1; i < times.length; i++) {
      gaps.add(times[i] - times[i - 1], 1);
    }
    return gaps.estimate(1, Long.MAX_VALUE, 0);
  }

  /** Gaps are rounded, so that jitter does not hide the reporting interval. */
  public void add(long micros, long count) {
    // Constant divisors are several times faster.
    long gap =
        micros < 45 * Micros.SECOND
            ? rounded(micros, Micros.SECOND)
            : micros < 165 * Micros.SECOND
                ? rounded(micros, 30 * Micros.SECOND)
                : rounded(micros, Micros.MINUTE);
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

  /** As {@link #drain}, with the gaps in seconds. */
  public long[] drainSeconds() {
    long[] content = drain();
    for (int at = 0; at < content.length; at += 2) {
      content[at] /= Micros.SECOND;
    }
    return content;
  }

  /** Adds a part of what {@link #drainSeconds} has returned. */
  public void addAll(long[] drained, int from, int to) {
    for (int at = from; at < to; at += 2) {
      add(drained[at] * Micros.SECOND, drained[at + 1]);
    }
  }

  private static long rounded(long micros, long step) {
    return Math.max(1, (micros + step / 2) / step) * step;
  }

  /** Returns the content and starts again. */
  public long[] drain() {
    long[] content = Arrays.copyOf(pairs, size);
    size = 0;
    return content;
  }

  /** As {@link #drain}, to a consumer. */
  public void drainTo(LongConsumer out) {
    for (int at = 0; at < size; at++) {
      out.accept(pairs[at]);
    }
    size = 0;
  }

  /** The reporting interval of a whole series; an hour if its gaps show none. */
  public long cadence() {
    boolean daily = mode(1, 25 * Micros.HOUR, 0) >= 23 * Micros.HOUR;
    return estimate(2, Micros.DAY, daily ? Micros.DAY : Micros.HOUR);
  }

  /**
   * As {@link #cadence(long)}, where that of the series is costly: a steady period does not need
   * it.
   */
  public long cadence(LongSupplier ofSeries) {
    boolean isSteady =
        size == 2 && pairs[1] >= REGULAR && pairs[0] <= OWN_MAX && pairs[0] * pairs[1] >= OWN_MAX;
    return isSteady ? pairs[0] : cadence(ofSeries.getAsLong());
  }

  /** That of one period, because stations change theirs over the years. */
  public long cadence(long ofSeries) {
    long own = estimate(1, Math.max(ofSeries, OWN_MAX), ofSeries);
    if (own == ofSeries) {
      return own;
    }
    boolean isBurst = own < ofSeries && sum(gap -> gap) < Math.min(ofSeries, OWN_MAX);
    return !isBurst && (near(own) >= REGULAR || sum(gap -> 1) >= MANY) ? own : ofSeries;
  }

  /**
   * The most frequent gap, unless it stems from additional rows within a longer cycle. Lost rows
   * differ from those in that they leave more gaps of two intervals than of any greater length.
   *
   * @param countMin occurrences of a gap up to {@code gapMax}, without which the result is {@code
   *     otherwise}
   */
  public long estimate(long countMin, long gapMax, long otherwise) {
    long mode = mode(countMin, gapMax, 0);
    if (mode == 0) {
      return otherwise;
    }

    long interval = mode;
    for (int at = 0; at < size; at += 2) {
      long gap = pairs[at];
      if (gap > interval
          && 2 * gap > 3 * mode
          && gap <= Math.min(gapMax, Micros.DAY)
          && (isScattered(gap, mode) || isCycle(gap, mode))) {
        interval = roundedUp(gap);
      }
    }
    return interval;
  }

  /**
   * Whether the rows keep no steady interval, and a quarter of the time, outages apart, is spent in
   * gaps of at least a length.
   */
  private boolean isScattered(long length, long mode) {
    long count = sum(gap -> 1);
    long usual = near(mode);
    if (length > Micros.HOUR || count < REGULAR || usual > 0.6 * count) {
      return false;
    }

    // Where most rows are lost, the most frequent gap may be of two or three intervals.
    boolean isOnGrid =
        usual >= 0.15 * count
            && sum(gap -> 2 * gap % mode == 0 || 3 * gap % mode == 0 ? 1 : 0) >= 0.75 * count;
    boolean alternates =
        sum(gap -> gap == length ? 1 : 0) >= 0.8 * usual
            && sum(gap -> gap > length ? 1 : 0) <= count / 10;
    return (!isOnGrid || alternates)
        && 4 * sum(gap -> gap >= length && gap <= Micros.HOUR ? gap : 0)
            >= sum(gap -> gap <= Micros.HOUR ? gap : 0);
  }

  /** The longer a recurring gap, the more of the time it must fill: a nightly pause is no cycle. */
  private boolean isCycle(long length, long mode) {
    long count = near(length);
    long between = sum(gap -> gap > 1.5 * mode && gap < 0.8 * length ? 1 : 0);
    if (count < 3 || count <= 2 * Math.max(between, near(2 * mode))) {
      return false;
    }
    double share = (double) (count * length) / (double) sum(gap -> Math.min(gap, length));
    return share
        >= (length > 6 * Micros.HOUR ? 0.9 : length > Micros.HOUR || count < REGULAR ? 0.7 : 0.25);
  }

  /** To a divisor or a multiple of the hour: rows at :00 and :05 are hourly. */
  private static long roundedUp(long gap) {
    long step =
        gap > Micros.HOUR ? Micros.HOUR : gap > Micros.MINUTE ? Micros.MINUTE : Micros.SECOND;
    long cycle = (gap + step - 1) / step * step;
    while (cycle < Micros.HOUR && Micros.HOUR % cycle != 0) {
      cycle += step;
    }
    return cycle;
  }

  /** The number of gaps within a fifth of a length. */
  private long near(long length) {
    return sum(gap -> Math.abs(gap - length) <= length / 5 ? 1 : 0);
  }

  private long sum(LongUnaryOperator ofGap) {
    long sum = 0;
    for (int at = 0; at < size; at += 2) {
      sum += ofGap.applyAsLong(pairs[at]) * pairs[at + 1];
    }
    return sum;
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
    return sum(gap -> 2 * gap > 3 * cadence ? gap - cadence : 0);
  }

  public long bytes() {
    return (long) Long.BYTES * pairs.length;
  }
}
