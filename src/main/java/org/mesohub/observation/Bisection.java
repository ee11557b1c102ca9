package org.mesohub.observation;

import java.util.function.IntPredicate;

/** Binary search over positions. Searches that run for each row have their own loops. */
public final class Bisection {
  private Bisection() {}

  /** The first position in {@code [from, to)} from which on a test holds; {@code to} for none. */
  public static int first(int from, int to, IntPredicate test) {
    int low = from;
    int high = to;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (test.test(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }
}
