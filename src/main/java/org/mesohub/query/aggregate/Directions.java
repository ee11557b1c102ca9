package org.mesohub.query.aggregate;

import java.util.Arrays;
import org.mesohub.observation.Decimal;

/** The mean direction of each group, as that of the sum of unit vectors. Not thread-safe. */
public final class Directions {
  private static final int FULL_CIRCLE = 360;

  /** Per group: count, sum of cosines, sum of sines. */
  public static final int PARTS = 3;

  /** Of whole degrees, which most sources report. */
  private static final double[] COSINES = new double[FULL_CIRCLE + 1];

  private static final double[] SINES = new double[FULL_CIRCLE + 1];

  static {
    Arrays.setAll(COSINES, degrees -> Math.cos(Math.toRadians(degrees)));
    Arrays.setAll(SINES, degrees -> Math.sin(Math.toRadians(degrees)));
  }

  private double[] sums = {};

  /** Adds the angles in degrees of rows {@code from} to {@code to - 1}. */
  public void add(int group, byte[] states, long[] unscaled, int from, int to) {
    int at = reserve(group);
    for (int row = from; row < to; row++) {
      if (states[row] >= 0) {
        double degrees = Decimal.toDouble(unscaled[row], states[row]);
        int whole = (int) degrees;
        boolean known = whole == degrees && whole >= 0 && whole <= FULL_CIRCLE;
        sums[at]++;
        sums[at + 1] += known ? COSINES[whole] : Math.cos(Math.toRadians(degrees));
        sums[at + 2] += known ? SINES[whole] : Math.sin(Math.toRadians(degrees));
      }
    }
  }

  private int reserve(int group) {
    if (PARTS * group >= sums.length) {
      sums = Arrays.copyOf(sums, Math.max(PARTS * (group + 1), 2 * sums.length));
    }
    return PARTS * group;
  }

  /**
   * Adds a partial result of other rows.
   *
   * @param groups from {@link GroupBy#merge}
   */
  public void merge(Directions other, int[] groups) {
    for (int from = 0; from < Math.min(groups.length, other.sums.length / PARTS); from++) {
      int at = reserve(groups[from]);
      for (int part = 0; part < PARTS; part++) {
        sums[at + part] += other.sums[PARTS * from + part];
      }
    }
  }

  /** Adds one {@link #part} of a partial result. */
  public void merge(int group, int part, double value) {
    int at = reserve(group);
    sums[at + part] += value;
  }

  /** One of the {@link #PARTS} of an added group's state. */
  public double part(int group, int part) {
    return sums[PARTS * group + part];
  }

  /** Degrees from 0 to 360; NaN for a group without values. */
  public double mean(int group) {
    int at = PARTS * group;
    if (at >= sums.length || sums[at] == 0) {
      return Double.NaN;
    }
    double degrees = Math.toDegrees(Math.atan2(sums[at + 2], sums[at + 1]));
    return degrees < 0 ? degrees + FULL_CIRCLE : degrees;
  }

  /** Heap in use. */
  public long bytes() {
    return (long) Double.BYTES * sums.length;
  }
}
