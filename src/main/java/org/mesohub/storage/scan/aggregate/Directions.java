package org.mesohub.storage.scan.aggregate;

import java.util.Arrays;
import org.mesohub.observation.Compass;
import org.mesohub.observation.Decimal;

/** The mean direction of each group, as that of the sum of unit vectors. Not thread-safe. */
public final class Directions {
  /** Per group: count, sum of cosines, sum of sines. */
  public static final int PARTS = 3;

  private double[] sums = {};

  /** Adds the angles in degrees of rows {@code from} to {@code to - 1}. */
  public void add(int group, byte[] states, long[] unscaled, int from, int to) {
    int at = reserve(group);
    for (int row = from; row < to; row++) {
      if (states[row] >= 0) {
        double degrees = Decimal.toDouble(unscaled[row], states[row]);
        sums[at]++;
        sums[at + 1] += Compass.north(degrees);
        sums[at + 2] += Compass.east(degrees);
      }
    }
  }

  private int reserve(int group) {
    if (PARTS * group >= sums.length) {
      sums = Arrays.copyOf(sums, Math.max(PARTS * (group + 1), 2 * sums.length));
    }
    return PARTS * group;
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

  /** As {@link Compass#mean}. */
  public double mean(int group) {
    int at = PARTS * group;
    return at < sums.length ? Compass.mean(sums[at + 2], sums[at + 1], sums[at]) : Double.NaN;
  }

  /** Heap in use. */
  public long bytes() {
    return (long) Double.BYTES * sums.length;
  }
}
