package org.mesohub.statistics.series;

import java.util.Arrays;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;

/**
 * The values of one series in a run of rows, without the rows that have none, so that each
 * statistic is one plain loop. The series of an input share these arrays.
 */
final class Samples {
  /** By the low six bits of a cell's state: what its digits are divided by; NaN for no value. */
  private static final double[] DIVISORS = new double[Long.SIZE];

  static {
    Arrays.fill(DIVISORS, Double.NaN);
    for (int scale = 0; scale <= CellState.SCALE_MAX; scale++) {
      DIVISORS[scale] = (double) Decimal.pow10(scale);
      DIVISORS[scale + CellState.NEGATIVE_ZERO] = DIVISORS[scale];
    }
  }

  int size;
  long[] times = {};

  /** As stored. */
  double[] values = {};

  /** With a trace as zero; the same array as {@link #values} if the variable has no traces. */
  double[] amounts = {};

  /** NaN where the companion has no value. */
  double[] companions = {};

  /** The first positions of the extremes that {@link #findExtremes} found. */
  int lowest;

  int highest;

  private double[] withoutTraces = {};
  private byte[] states = {};
  private int firstRow;
  private int endRow;

  /** Reads the times of the values in rows {@code from} to {@code to - 1}. */
  void select(long[] rowTimes, ColumnVector.Decimals cells, int from, int to) {
    if (times.length < to - from) {
      times = new long[Math.max(to - from, 2 * times.length)];
    }
    byte[] own = cells.states();
    long[] into = times;
    int count = 0;
    for (int row = from; row < to; row++) {
      into[count] = rowTimes[row];
      count += isPresent(own[row]);
    }
    size = count;
    states = own;
    firstRow = from;
    endRow = to;
  }

  /** Reads the selected values. */
  void readValues(ColumnVector.Decimals cells, Scalars scalars) {
    values = gather(cells, values);
    amounts = values;
    if (scalars.hasTraces()) {
      withoutTraces = withoutTraces.length < size ? new double[times.length] : withoutTraces;
      amounts = withoutTraces;
      for (int i = 0; i < size; i++) {
        amounts[i] = scalars.measured(values[i]);
      }
    }
  }

  /** Reads another column in the rows of the selected values. */
  void readCompanions(ColumnVector.Decimals cells) {
    companions = gather(cells, companions);
  }

  private double[] gather(ColumnVector.Decimals cells, double[] reusable) {
    double[] into = reusable.length < times.length ? new double[times.length] : reusable;
    byte[] selected = states;
    byte[] own = cells.states();
    long[] digits = cells.unscaled();
    for (int row = firstRow, end = endRow, count = 0; row < end; row++) {
      into[count] = (double) digits[row] / DIVISORS[own[row] & (Long.SIZE - 1)];
      count += isPresent(selected[row]);
    }
    return into;
  }

  /** 1 or 0, without a branch. */
  private static int isPresent(byte state) {
    return ~state >>> (Integer.SIZE - 1);
  }

  /** Sets {@link #lowest} and {@link #highest} for at least one of the values or amounts. */
  void findExtremes(double[] of, int from, int to) {
    double min = of[from];
    double max = min;
    int low = from;
    int high = from;
    for (int i = from + 1; i < to; i++) {
      if (of[i] < min) {
        min = of[i];
        low = i;
      } else if (of[i] > max) {
        max = of[i];
        high = i;
      }
    }
    lowest = low;
    highest = high;
  }
}
