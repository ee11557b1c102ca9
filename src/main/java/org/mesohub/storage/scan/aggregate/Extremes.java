package org.mesohub.storage.scan.aggregate;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Decimal;

/**
 * The minimum or maximum of each group's decimals, with its time. Of equal values the one offered
 * last wins. Not thread-safe.
 */
public final class Extremes {
  private static final int GROUP_BYTES = 2 * Long.BYTES + 1;

  /** 1 for the maximum, -1 for the minimum. */
  private final int sign;

  private byte[] states = {};
  private long[] values = {};
  private long[] times = {};

  private Extremes(int sign) {
    this.sign = sign;
  }

  public static Extremes minimum() {
    return new Extremes(-1);
  }

  public static Extremes maximum() {
    return new Extremes(1);
  }

  /**
   * The last row from {@code from} to {@code to - 1} with the extreme value; -1 if none has a
   * value.
   *
   * @param states as {@link CellState}
   */
  public int best(byte[] states, long[] unscaled, int from, int to) {
    int last = to - 1;
    while (last >= from && states[last] < 0) {
      last--;
    }
    if (last < from) {
      return -1;
    }
    // Finding the value first and its row afterwards avoids a branch that cannot be predicted.
    int state = states[last];
    long flip = sign > 0 ? 0 : -1;
    long most = unscaled[last] ^ flip;
    for (int row = from; row < last; row++) {
      if (states[row] == state) {
        most = Math.max(most, unscaled[row] ^ flip);
      } else if (states[row] >= 0) {
        return bestOfMixedScales(states, unscaled, from, last);
      }
    }
    while (unscaled[last] != (most ^ flip) || states[last] < 0) {
      last--;
    }
    return last;
  }

  private int bestOfMixedScales(byte[] states, long[] unscaled, int from, int last) {
    int best = last;
    for (int row = last - 1; row >= from; row--) {
      if (states[row] >= 0
          && sign * Decimal.compare(unscaled[row], states[row], unscaled[best], states[best]) > 0) {
        best = row;
      }
    }
    return best;
  }

  /** Offers a value that is present, and returns whether it is now the group's. */
  public boolean offer(int group, long unscaled, byte state, long timeMicros) {
    reserve(group);
    if (states[group] >= 0
        && sign * Decimal.compare(unscaled, state, values[group], states[group]) < 0) {
      return false;
    }
    states[group] = state;
    values[group] = unscaled;
    times[group] = timeMicros;
    return true;
  }

  private void reserve(int group) {
    int before = states.length;
    if (group >= before) {
      int size = Math.max(group + 1, 2 * before);
      states = Arrays.copyOf(states, size);
      Arrays.fill(states, before, size, CellState.ABSENT);
      values = Arrays.copyOf(values, size);
      times = Arrays.copyOf(times, size);
    }
  }

  /** Null for a group without values. */
  public @Nullable Decimal value(int group) {
    return group < states.length && states[group] >= 0
        ? new Decimal(values[group], states[group])
        : null;
  }

  /** The time of a group's {@link #value}. */
  public long timeMicros(int group) {
    return times[group];
  }

  /** Heap in use. */
  public long bytes() {
    return (long) GROUP_BYTES * states.length;
  }
}
