package org.mesohub.storage.scan.aggregate;

import java.util.Arrays;
import org.mesohub.observation.ColumnVector;

/** Finds where a run of rows ends without visiting each row. */
public final class RunBounds {
  private RunBounds() {}

  /** The row after the equal codes that begin at {@code from}, at most {@code to}. */
  public static int end(int[] codes, int from, int to) {
    int change = Arrays.mismatch(codes, from, to - 1, codes, from + 1, to);
    return change < 0 ? to : from + change + 1;
  }

  /** The row after the equal texts, or the cells without one, that begin at {@code from}. */
  public static int end(ColumnVector.Texts cells, int from, int to) {
    byte[] states = cells.states();
    int[] codes = cells.codes();
    int end = from + 1;
    while (end < to
        && states[end] == states[from]
        && (states[end] < 0 || codes[end] == codes[from])) {
      end++;
    }
    return end;
  }

  /** The row after the equal states that begin at {@code from}, at most {@code to}. */
  public static int end(byte[] states, int from, int to) {
    int change = Arrays.mismatch(states, from, to - 1, states, from + 1, to);
    return change < 0 ? to : from + change + 1;
  }

  /**
   * The first row from {@code from} on whose time is after {@code last}, or {@code to}. Takes
   * constant time where the step is regular.
   *
   * @param times ascending
   */
  public static int after(long[] times, int from, int to, long last) {
    if (from == to || times[from] > last) {
      return from;
    }
    if (times[to - 1] <= last) {
      return to;
    }
    double steps = (double) (last - times[from]) / (double) (times[from + 1] - times[from]);
    int guess = from + Math.max(0, Math.min((int) steps, to - from - 2));
    // Invariant: times[low] <= last < times[high].
    int low = times[guess] <= last ? guess : from;
    int high = times[guess + 1] > last ? guess + 1 : to - 1;
    while (high - low > 1) {
      int middle = (low + high) >>> 1;
      if (times[middle] <= last) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return high;
  }
}
