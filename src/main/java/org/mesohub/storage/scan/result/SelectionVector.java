package org.mesohub.storage.scan.result;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Operations on selection vectors: ascending positions of selected rows, where null stands for all
 * rows.
 */
public final class SelectionVector {
  /** Stretches without a selected row are skipped by a vectorized comparison with this. */
  private static final boolean[] NONE = new boolean[64];

  private SelectionVector() {}

  /** Positions where {@code keep} holds; null when it does everywhere. */
  public static int @Nullable [] of(boolean @Nullable [] keep, int rows) {
    if (keep == null) {
      return null;
    }
    var picks = new int[rows];
    int count = 0;
    for (int from = 0; from < rows; from += NONE.length) {
      int to = Math.min(rows, from + NONE.length);
      int first = Arrays.mismatch(keep, from, to, NONE, 0, to - from);
      for (int row = first < 0 ? to : from + first; row < to; row++) {
        picks[count] = row;
        count += keep[row] ? 1 : 0;
      }
    }
    return count == rows ? null : Arrays.copyOf(picks, count);
  }

  /** Clears {@code keep} where {@code also} does not hold. */
  public static void intersect(boolean[] keep, boolean[] also, int rows) {
    if (rows > 0 && keep[0] && Arrays.equals(keep, 0, rows - 1, keep, 1, rows)) {
      System.arraycopy(also, 0, keep, 0, rows);
      return;
    }
    for (int row = 0; row < rows; row++) {
      keep[row] &= also[row];
    }
  }

  public static int[] gather(int[] values, int[] picks) {
    var out = new int[picks.length];
    for (int i = 0; i < picks.length; i++) {
      out[i] = values[picks[i]];
    }
    return out;
  }

  public static int[] toInts(long[] values) {
    var out = new int[values.length];
    for (int i = 0; i < out.length; i++) {
      out[i] = (int) values[i];
    }
    return out;
  }

  public static long[] gather(long[] values, int[] picks) {
    var out = new long[picks.length];
    for (int i = 0; i < picks.length; i++) {
      out[i] = values[picks[i]];
    }
    return out;
  }

  public static byte[] gather(byte[] values, int[] picks) {
    var out = new byte[picks.length];
    for (int i = 0; i < picks.length; i++) {
      out[i] = values[picks[i]];
    }
    return out;
  }

  static float[] gather(float[] values, int[] picks) {
    var out = new float[picks.length];
    for (int i = 0; i < picks.length; i++) {
      out[i] = values[picks[i]];
    }
    return out;
  }
}
