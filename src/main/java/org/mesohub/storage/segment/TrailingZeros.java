package org.mesohub.storage.segment;

/**
 * Restores the written digits of decimals that are stored at one scale, as 885 and 884.1 are as
 * 8850 and 8841.
 */
public final class TrailingZeros {
  private TrailingZeros() {}

  /** How many zeros after the point end a decimal. */
  public static int count(long unscaled, int scale) {
    int zeros = 0;
    for (long rest = unscaled; zeros < scale && rest % 10 == 0; rest /= 10) {
      zeros++;
    }
    return zeros;
  }

  /**
   * Removes them from the present cells of rows {@code [from, to)}, which all have one scale. They
   * are unpredictable, so it marks the values that have one without a branch, and then visits only
   * those.
   */
  public static void trim(int from, int to, int scale, long[] values, byte[] states) {
    for (int first = from; first < to && scale > 0; first += Long.SIZE) {
      int count = Math.min(Long.SIZE, to - first);
      for (long left = endingInZero(values, states, first, count); left != 0; left &= left - 1) {
        int row = first + Long.numberOfTrailingZeros(left);
        long rest = values[row] / 10;
        int zeros = rest == 0 ? scale : 1;
        for (; zeros < scale && rest % 10 == 0; zeros++) {
          rest /= 10;
        }
        values[row] = rest;
        states[row] -= (byte) zeros;
      }
    }
  }

  /** A bit for each of some cells. */
  private static long endingInZero(long[] values, byte[] states, int first, int count) {
    long bits = 0;
    for (int i = 0; i < count; i++) {
      long sign = (Math.abs(values[first + i] % 10) - 1) & ~(long) states[first + i];
      bits |= (sign >>> (Long.SIZE - 1)) << i;
    }
    return bits;
  }
}
