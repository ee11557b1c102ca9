package org.mesohub.format.table.evidence;

import java.util.Arrays;

/** A bounded, reproducible sample that is spread evenly over all values of a column. */
public final class ValueSample {
  private static final int SIZE_MAX = 256;

  private double[] values = new double[4];
  private int size;
  private long stride = 1;
  private long next;
  private long seed;
  long count;

  public void add(double value) {
    if (count++ == next) {
      keep(value);
    }
  }

  private void keep(double value) {
    if (size == SIZE_MAX) {
      size /= 2;
      stride *= 2;
      for (int i = 0; i < size; i++) {
        values[i] = values[2 * i + (int) irregular(2)];
      }
    } else if (size == values.length) {
      values = Arrays.copyOf(values, 4 * size);
    }
    values[size++] = value;
    next += 1 + irregular(2 * stride - 1);
  }

  /**
   * A linear congruential sequence below a bound. Irregular gaps do not follow one of several
   * interleaved stations, or one hour of the day.
   */
  private long irregular(long bound) {
    seed = seed * 6364136223846793005L + 1442695040888963407L;
    return (seed >>> 33) % bound;
  }

  double min() {
    return Arrays.stream(values, 0, size).min().orElse(Double.NaN);
  }

  /** Without zeros, which loggers write for calm and for an absent sensor. */
  double[] sorted() {
    return Arrays.stream(values, 0, size).filter(value -> value != 0).sorted().toArray();
  }
}
