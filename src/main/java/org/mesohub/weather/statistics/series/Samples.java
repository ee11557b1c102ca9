package org.mesohub.weather.statistics.series;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.storage.scan.aggregate.RunBounds;

/**
 * The values of one series in a run of rows, without the rows that have none, so that each
 * statistic is one plain loop over the positions {@link #from} to {@link #to} - 1. The series of an
 * input share these arrays.
 */
final class Samples {
  /** Values of several scales are compared at this one. */
  private static final int COMMON_SCALE = 6;

  /** By {@link #index}: what takes digits to the common scale. */
  private static final long[] FACTORS = new long[Long.SIZE];

  /** By {@link #index}: what digits are divided by; NaN for no value. */
  private static final double[] DIVISORS = new double[Long.SIZE];

  /** A bit for the {@link #index} of each state that has a factor. */
  private static final long SCALABLE = ((2L << COMMON_SCALE) - 1) * (1 + (1L << Integer.SIZE));

  /** Rows that are tested for gaps together. */
  private static final int STRIDE = 16;

  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());
  private static final long SIGNS = 0x8080_8080_8080_8080L;

  /** Doubles near this one are consecutive integers. */
  private static final double INTEGERS = 0x1.8p52;

  static {
    Arrays.fill(DIVISORS, Double.NaN);
    for (int state = 0; state < CellState.END; state++) {
      int scale = CellState.scale(state);
      DIVISORS[state] = scale > CellState.SCALE_MAX ? Double.NaN : (double) Decimal.pow10(scale);
      FACTORS[state] = scale > COMMON_SCALE ? 0 : Decimal.pow10(COMMON_SCALE - scale);
    }
  }

  /** The positions of the current period. */
  int from;

  int to;

  long[] times = {};
  byte[] states = {};
  long[] digits = {};

  /** After {@link #readValues}. */
  double[] values = {};

  /** After {@link #readCompanions}; NaN where the companion has no value. */
  double[] companions = {};

  /** After {@link #findExtremes}. */
  double min;

  double max;

  private int size;
  private long[] rescaled = {};

  /** The values as integers of {@link #keyScale}. */
  private long[] keys = {};

  private byte keyScale;
  private long minKey;
  private long maxKey;

  /** Reads the rows {@code first} to {@code end - 1}; the current period is empty. */
  void read(long[] rowTimes, ColumnVector.Decimals cells, int first, int end) {
    reserve(end - first);
    byte[] rowStates = cells.states();
    long[] rowDigits = cells.unscaled();
    long[] ownTimes = times;
    byte[] ownStates = states;
    long[] ownDigits = digits;
    int count = 0;
    for (int row = first; row < end; ) {
      int full = fullStrides(rowStates, row, end);
      if (full > 0) {
        System.arraycopy(rowTimes, row, ownTimes, count, full);
        System.arraycopy(rowDigits, row, ownDigits, count, full);
        System.arraycopy(rowStates, row, ownStates, count, full);
        count += full;
        row += full;
      }
      for (int stop = Math.min(end, row + STRIDE); row < stop; row++) {
        byte state = rowStates[row];
        ownTimes[count] = rowTimes[row];
        ownDigits[count] = rowDigits[row];
        ownStates[count] = state;
        count += oneIfPresent(state);
      }
    }
    size = count;
    from = 0;
    to = 0;
  }

  /**
   * Reads the rows that {@code rows} lists from {@code first} to {@code end - 1}, as the current
   * period.
   *
   * @param other the cells for {@link #companions}; null for none
   */
  void pick(
      long[] rowTimes,
      ColumnVector.Decimals cells,
      ColumnVector.@Nullable Decimals other,
      int[] rows,
      int first,
      int end) {
    reserve(end - first);
    byte[] rowStates = cells.states();
    long[] rowDigits = cells.unscaled();
    int count = 0;
    for (int i = first; i < end; i++) {
      int row = rows[i];
      times[count] = rowTimes[row];
      digits[count] = rowDigits[row];
      states[count] = rowStates[row];
      if (other != null) {
        companions[count] = toDouble(other.unscaled()[row], other.states()[row]);
      }
      count += oneIfPresent(rowStates[row]);
    }
    size = count;
    from = 0;
    to = count;
  }

  /** The number of rows from one on, in whole strides, that all have a value. */
  private static int fullStrides(byte[] states, int from, int to) {
    int row = from;
    while (row + STRIDE <= to
        && (((long) WORDS.get(states, row) | (long) WORDS.get(states, row + Long.BYTES)) & SIGNS)
            == 0) {
      row += STRIDE;
    }
    return row - from;
  }

  private void reserve(int count) {
    if (times.length < count) {
      times = new long[Math.max(count, 2 * times.length)];
      states = new byte[times.length];
      digits = new long[times.length];
      companions = new double[times.length];
    }
  }

  /** Makes the next values, up to a time, the current period. */
  void advance(long lastTime) {
    from = to;
    to = RunBounds.after(times, from, size, lastTime);
  }

  void readValues() {
    values = values.length < size ? new double[times.length] : values;
    for (int i = 0; i < size; i++) {
      values[i] = toDouble(digits[i], states[i]);
    }
  }

  /** Reads another column in the rows that were read. */
  void readCompanions(ColumnVector.Decimals own, ColumnVector.Decimals other, int first, int end) {

    byte[] ownStates = own.states();
    byte[] otherStates = other.states();
    long[] otherDigits = other.unscaled();
    double[] into = companions;
    for (int row = first, count = 0; row < end; row++) {
      into[count] = toDouble(otherDigits[row], otherStates[row]);
      count += oneIfPresent(ownStates[row]);
    }
  }

  /**
   * As {@link Decimal#toDouble}, and NaN for no value. It takes half the time in a loop, where the
   * x86 conversion from a long would wait for the division before it.
   */
  static double toDouble(long unscaled, byte state) {
    double whole =
        unscaled == (int) unscaled
            ? Double.longBitsToDouble(Double.doubleToRawLongBits(INTEGERS) + unscaled) - INTEGERS
            : (double) unscaled;
    return whole / DIVISORS[index(state)];
  }

  private static int index(byte state) {
    return state & (Long.SIZE - 1);
  }

  private static int oneIfPresent(byte state) {
    return ~state >>> (Integer.SIZE - 1);
  }

  /** Prepares {@link #findExtremes}; false if the values have no common scale. */
  boolean readKeys() {
    if (size == 0 || RunBounds.end(states, 0, size) == size) {
      keys = digits;
      keyScale = size == 0 ? 0 : states[0];
      return true;
    }
    rescaled = rescaled.length < size ? new long[times.length] : rescaled;
    long seen = 0;
    long magnitudes = 0;
    for (int i = 0; i < size; i++) {
      rescaled[i] = digits[i] * FACTORS[index(states[i])];
      seen |= 1L << states[i];
      magnitudes |= Math.abs(digits[i]);
    }
    keys = rescaled;
    keyScale = COMMON_SCALE;
    // Such keys are exact as doubles.
    return (seen & ~SCALABLE) == 0 && magnitudes >>> Integer.SIZE == 0;
  }

  /** Finds the extremes of at least one position, without a branch, which each day would miss. */
  void findExtremes(int first, int end) {
    long[] all = keys;
    long low = all[first];
    long high = low;
    for (int i = first + 1; i < end; i++) {
      long above = all[i] - low;
      long below = high - all[i];
      low += above & (above >> (Long.SIZE - 1));
      high -= below & (below >> (Long.SIZE - 1));
    }
    minKey = low;
    maxKey = high;
    min = toDouble(low, keyScale);
    max = toDouble(high, keyScale);
  }

  /** The first time of the minimum, from the first position of {@link #findExtremes}. */
  long minTime(int first) {
    return timeOf(minKey, first);
  }

  long maxTime(int first) {
    return timeOf(maxKey, first);
  }

  private long timeOf(long key, int first) {
    int at = first;
    while (keys[at] != key) {
      at++;
    }
    return times[at];
  }
}
