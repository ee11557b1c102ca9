package org.mesohub.statistics.precipitation;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.mesohub.statistics.time.Micros;

/**
 * The minute of a station's routine reports: among its most frequent minutes, that after which its
 * hourly amount falls, else the last in the hour.
 */
final class RoutineMinute {
  static final int BYTES = 300;

  /** Routine reports are made from this minute on, where a station has several an hour. */
  private static final int USUAL = 45;

  private static final double FREQUENT = 0.6;
  private static final int CERTAIN = 4;

  /** Reports by minute from 1 to 60; earlier days count less. */
  private final float[] weights = new float[61];

  private int minute = 60;
  private boolean restarts;
  private boolean single;

  void learn(ReportQueue reports) {
    for (int m = 1; m <= 60; m++) {
      weights[m] = weights[m] < 0.1f ? 0 : weights[m] / 4;
    }
    int falls = 0;
    for (int i = 0; i < reports.size(); i++) {
      weights[1 + Math.floorMod(Math.floorDiv(reports.time(i), Micros.MINUTE) - 1, 60)]++;
      falls += falls(reports, i) ? 1 : 0;
    }
    List<Integer> candidates = candidates();
    single = candidates.size() == 1;
    int fewest = Integer.MAX_VALUE;
    for (int candidate : candidates) {
      int inside = fallsInsideCycles(reports, candidate);
      if (inside < fewest && (candidate >= USUAL || candidates.get(0) < USUAL)) {
        fewest = inside;
        minute = candidate;
      }
    }
    restarts = 3 * fewest <= falls || (single && fewest == 1);
    minute = restarts ? minute : candidates.get(0);
  }

  /** Descending. */
  private List<Integer> candidates() {
    float most = 0;
    for (float weight : weights) {
      most = Math.max(most, weight);
    }
    var candidates = new ArrayList<Integer>();
    for (int m = 60; m >= 1; m--) {
      if (weights[m] >= FREQUENT * most) {
        candidates.add(m);
      }
    }
    // In a few hours, two special reports at one minute prove nothing.
    if (most < CERTAIN && candidates.get(0) < USUAL) {
      IntStream.range(51, 60).filter(m -> weights[m] > 0).forEach(m -> candidates.add(0, m));
    }
    return candidates;
  }

  private static boolean falls(ReportQueue reports, int i) {
    return i > 0 && reports.value(i) < reports.value(i - 1);
  }

  private static int fallsInsideCycles(ReportQueue reports, int minute) {
    int count = 0;
    for (int i = 1; i < reports.size(); i++) {
      count +=
          falls(reports, i) && due(reports.time(i), minute) == due(reports.time(i - 1), minute)
              ? 1
              : 0;
    }
    return count;
  }

  /** The time of the routine report that ends the cycle of a report; seconds do not count. */
  long due(long time) {
    return due(time, minute);
  }

  private static long due(long time, int minute) {
    long whole = time - Math.floorMod(time, Micros.MINUTE);
    return whole + Math.floorMod(minute * Micros.MINUTE - whole, Micros.HOUR);
  }

  /** Whether amounts restart after the routine report, as far as the reports show. */
  boolean restarts() {
    return restarts;
  }

  /** Whether there is one regular report an hour, so that all others are special reports. */
  boolean hasSpecials() {
    return restarts && single;
  }
}
