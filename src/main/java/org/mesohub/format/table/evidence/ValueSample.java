package org.mesohub.format.table.evidence;

import java.util.Arrays;
import java.util.SplittableRandom;

/** A bounded, reproducible sample that is spread evenly over all values of a column. */
public final class ValueSample {
  private static final int SIZE_MAX = 256;

  /** Irregular gaps do not follow one of several interleaved stations, or one hour of the day. */
  private final SplittableRandom gaps = new SplittableRandom(0);

  private double[] values = new double[4];
  private int size;
  private long stride = 1;
  private long next;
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
        values[i] = values[2 * i + gaps.nextInt(2)];
      }
    } else if (size == values.length) {
      values = Arrays.copyOf(values, 4 * size);
    }
    values[size++] = value;
    next += gaps.nextLong(1, 2 * stride);
  }

  double min() {
    return Arrays.stream(values, 0, size).min().orElse(Double.NaN);
  }

  /** Without zeros, which loggers write for calm and for an absent sensor. */
  double[] sorted() {
    return Arrays.stream(values, 0, size).filter(value -> value != 0).sorted().toArray();
  }
}
