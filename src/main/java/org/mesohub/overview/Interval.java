package org.mesohub.overview;

import java.util.Arrays;

/** Estimates the usual time between a station's reports. */
final class Interval {
  private static final long SECOND = 1_000_000;
  private static final long MINUTE = 60 * SECOND;

  /** The cycles of routine reports between which special ones are sent, as in METAR. */
  private static final long[] CYCLES = {30 * MINUTE, 60 * MINUTE};

  private static final int CYCLES_MIN = 3;

  private Interval() {}

  /**
   * The median gap if most gaps are near it. Otherwise the cycle of routine reports, or else the
   * gap in which the station spends half of its time, which bursts of rows do not shorten.
   *
   * @param times ascending
   * @return microseconds; 0 for fewer than two times
   */
  static long of(long[] times) {
    if (times.length < 2) {
      return 0;
    }
    var gaps = new long[times.length - 1];
    Arrays.setAll(gaps, i -> times[i + 1] - times[i]);
    Arrays.sort(gaps);
    long median = gaps[(gaps.length - 1) / 2];
    // Longer gaps may be outages, and weigh no more than this one.
    long longest = gaps[(gaps.length - 1) * 7 / 8];
    int near = 0;
    for (long gap : gaps) {
      near += Math.abs(gap - median) <= median / 10 ? 1 : 0;
    }
    if (2 * near > gaps.length && longest <= 4 * median) {
      return rounded(median);
    }
    long usual = weightedMedian(gaps, longest);
    for (long cycle : CYCLES) {
      if (usual <= cycle && recurs(times, cycle)) {
        return cycle;
      }
    }
    return rounded(usual);
  }

  private static long weightedMedian(long[] gaps, long weightMax) {
    long half = Arrays.stream(gaps).map(gap -> Math.min(gap, weightMax)).sum() / 2;
    int at = 0;
    for (long sum = gaps[0]; sum < half; ) {
      sum += Math.min(gaps[++at], weightMax);
    }
    return Math.min(gaps[at], weightMax);
  }

  /** Whether one minute of the cycle has a report in nearly every cycle. */
  private static boolean recurs(long[] times, long cycle) {
    long cycles = (times[times.length - 1] - times[0]) / cycle;
    var reports = new int[(int) (cycle / MINUTE)];
    Arrays.stream(times)
        .map(time -> Math.floorDiv(time, MINUTE))
        .distinct()
        .forEach(minute -> reports[Math.floorMod(minute, reports.length)]++);
    return cycles >= CYCLES_MIN && Arrays.stream(reports).anyMatch(count -> count >= 0.9 * cycles);
  }

  /** To whole minutes if the rest may be jitter, else to whole seconds. */
  private static long rounded(long gap) {
    long minutes = (gap + MINUTE / 2) / MINUTE * MINUTE;
    return Math.abs(gap - minutes) <= gap / 20
        ? minutes
        : Math.max(SECOND, (gap + SECOND / 2) / SECOND * SECOND);
  }
}
